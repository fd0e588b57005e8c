package io.quorate.kv.resp.migrate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.api.Bytes;
import io.quorate.kv.KvLimits;
import io.quorate.kv.KvOutcome;
import io.quorate.kv.ProgramCall;
import io.quorate.kv.migration.MigrationException;
import io.quorate.kv.migration.MigrationResult;
import io.quorate.kv.migration.MigrationSource;
import io.quorate.kv.resp.FakeNode;
import io.quorate.kv.resp.ProgramClient;
import io.quorate.kv.resp.program.dump.StringPayload;
import io.quorate.kv.resp.program.wire.Text;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("slow")
class RespMigrationTest implements PlainTarget {

    private final FakeSource server = new FakeSource();
    private final ProgramClient source = server.data;
    private final ProgramClient cluster = new ProgramClient(new FakeNode());
    private final List<String> warnings = new ArrayList<>();
    private String progress = "";
    private int callBytesMax = KvLimits.DEFAULT.commandBytesMax();
    private Consumer<String> beforeCall = units -> {};

    @AfterEach
    void stopServer() throws IOException {
        server.close();
    }

    @Override
    public CompletableFuture<Bytes> call(ProgramCall call) {
        if (call.arguments().get(0).size() > callBytesMax) {
            return CompletableFuture.failedFuture(new IllegalArgumentException("the request is too large"));
        }
        try {
            beforeCall.accept(Text.of(call.arguments().get(0)));
        } catch (IllegalStateException e) {
            return CompletableFuture.failedFuture(e);
        }
        return CompletableFuture.completedFuture(
                ((KvOutcome.Replied) cluster.node.run(call.arguments(), Optional.empty())).reply());
    }

    @Override
    public boolean isInvalid(Throwable failure) {
        return failure instanceof IllegalArgumentException;
    }

    @Override
    public void showProgress(long keys, long total) {
        progress = keys + " of " + total;
    }

    @Override
    public void warn(String text) {
        warnings.add(text);
    }

    private static MigrationSource at(String address, String... flags) {
        return new MigrationSource(
                address, Optional.empty(), Optional.empty(), Optional.empty(), Duration.ofMinutes(1), Set.of(flags));
    }

    private MigrationResult migrate(MigrationSource from) {
        return new RespMigrationProvider().migrate(from, this);
    }

    private MigrationResult migrate(String... flags) {
        return migrate(at(server.start(), flags));
    }

    private void assertSame(Object... command) {
        assertThat(cluster.ask(command)).isEqualTo(source.ask(command)).doesNotStartWith("-");
    }

    private static List<String> codes(MigrationResult result) {
        return ((List<?>) Objects.requireNonNull(result.fields().get("skipped")))
                .stream()
                        .map(each -> (Map<?, ?>) each)
                        .map(each -> each.get("key") + " " + each.get("code"))
                        .toList();
    }

    @Test
    void copiesAllDatabasesWithTypesAndDeadlines() {
        source.ask("rpush", "list", "a", "b");
        source.ask("hset", "hash", "f", "v");
        source.ask("sadd", "set", "a");
        source.ask("zadd", "zset", 0.1, "a");
        source.ask("xadd", "stream", "1-1", "f", "v");
        source.ask("xgroup", "create", "stream", "g", 0);
        source.ask("xreadgroup", "group", "g", "c", "streams", "stream", ">");
        source.ask("pexpire", "hash", 5_000);
        source.database = 15;
        IntStream.range(0, 1_200).forEach(i -> source.ask("set", "\r\n\u00ff" + i, i));

        MigrationResult result = migrate();

        assertThat(result.isComplete()).isTrue();
        assertThat(result.text()).startsWith("copied 1205 keys\n").contains("may be missing");
        assertThat(progress).isEqualTo("1205 of 1205");
        assertThat(warnings).isEmpty();
        source.database = 0;
        for (String key : List.of("list", "hash", "set", "zset", "stream")) {
            assertSame("dump", key);
            assertSame("pexpiretime", key);
        }
        cluster.database = 15;
        assertThat(cluster.ask("dbsize") + cluster.ask("get", "\r\n\u00ff7")).isEqualTo(":1200$1 7");
    }

    @ParameterizedTest
    @ValueSource(strings = {"rpush", "sadd", "hset", "zadd"})
    void copiesALargeCollectionInPiecesThatClientsDoNotSee(String command) {
        source.fill(command, "large", 6_000, i -> Stream.of(i / 7.0, "x".repeat(400) + i));
        source.ask("pexpire", "large", 3_600_000);
        beforeCall = units -> assertThat(cluster.ask("exists", "large")).isEqualTo(":0");

        assertThat(migrate().isComplete()).isTrue();

        assertThat(cluster.bulk("dump", "large").equals(source.bulk("dump", "large")))
                .isTrue();
        assertSame("pexpiretime", "large");
        assertSame("dbsize");
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2})
    void copiesALargeStreamWithPendingItemsThatWereDeleted(int deletions) {
        for (int i = 1; i <= 9; i++) {
            source.ask("xadd", "s", i + "-1", "f", "x".repeat(100_000));
        }
        source.ask("xgroup", "create", "s", "g", 0);
        source.ask("xreadgroup", "group", "g", "ann", "count", 4, "streams", "s", ">");
        source.node.tick(50);
        cluster.node.tick(50);
        source.ask("xreadgroup", "group", "g", "bob", "streams", "s", ">");
        source.ask("xclaim", "s", "g", "ann", 0, "6-1");
        source.ask("xgroup", "createconsumer", "s", "g", "idle");
        source.ask("xgroup", "create", "s", "late", "$");
        if (deletions > 0) {
            source.ask("xtrim", "s", "minid", 3);
        }
        if (deletions > 1) {
            source.ask("xdel", "s", "5-1", "9-1");
        }

        assertThat(migrate().isComplete()).isTrue();

        assertThat(cluster.bulk("dump", "s").equals(source.bulk("dump", "s"))).isTrue();
        assertSame("pttl", "s");
    }

    @ParameterizedTest
    @CsvSource({"1, false", "1, true", "500000, false", "500000, true"})
    void replacesAKeyOnlyIfAsked(int size, boolean replaces) {
        source.ask("set", "k", "x".repeat(size));
        cluster.ask("rpush", "k", "mine");
        MigrationResult result = replaces ? migrate("--replace") : migrate();
        assertThat(result.isComplete()).isEqualTo(replaces);
        assertThat(codes(result)).isEqualTo(replaces ? List.of() : List.of("k EXISTS"));
        assertThat(cluster.ask("type", "k")).isEqualTo(replaces ? "+string" : "+list");
    }

    @Test
    void leavesAKeyThatIsCreatedDuringItsPieces() {
        source.ask("set", "k", "x".repeat(500_000));
        beforeCall = units -> {
            if (units.contains("RENAME")) {
                cluster.ask("set", "k", "mine");
            }
        };
        assertThat(codes(migrate())).containsExactly("k EXISTS");
        assertThat(cluster.ask("get", "k") + cluster.ask("dbsize")).isEqualTo("$4 mine:1");
    }

    @Test
    void neverPublishesAValueThatHasLostPieces() {
        source.fill("rpush", "k", 3, i -> Stream.of(("piece" + i).repeat(40_000)));
        beforeCall = units -> cluster.node.tick(units.contains("piece2") ? 3_600_000 : 0);
        assertThat(codes(migrate())).containsExactly("k REFUSED_BY_CLUSTER");
        assertThat(cluster.ask("dbsize")).isEqualTo(":0");
    }

    @Test
    void namesWhatItCannotTakeAndCopiesTheRest() {
        Stream.of("good", "json", "new", "secret", "gone", "\"\n").forEach(key -> source.ask("set", key, "v"));
        server.info = "db16:keys=3,expires=0\r\n";
        server.replies.put("TYPE json", "+ReJSON-RL\r\n");
        server.replies.put("DUMP json", FakeSource.bulk("\7" + "x".repeat(20)));
        server.replies.put("TYPE new", "+hash\r\n");
        server.replies.put("DUMP new", FakeSource.bulk("\30" + "x".repeat(20)));
        server.replies.put("DUMP secret", "-NOPERM no access to this key\r\n");
        server.replies.put("DUMP gone", "$-1\r\n");
        server.replies.put(
                "DUMP \"\n", FakeSource.bulk(Text.of(StringPayload.encode(Bytes.wrap(new byte[1_500_000])))));

        MigrationResult result = migrate();

        assertThat(result.isComplete()).isFalse();
        assertThat(result.text()).startsWith("copied 1 key, and left out 7; 1 key expired");
        assertThat(codes(result))
                .containsExactlyInAnyOrder(
                        "json UNSUPPORTED_TYPE",
                        "new UNSUPPORTED_TYPE",
                        "secret REFUSED_BY_SOURCE",
                        "\\\"\\x0a REFUSED_BY_CLUSTER",
                        "null UNSUPPORTED_DATABASE");
        assertThat(String.join("\n", warnings))
                .contains(
                        "ReJSON-RL",
                        "fields with deadlines",
                        "NOPERM",
                        "kv.value_bytes_max",
                        "database 16 with 3 keys");
        assertThat(cluster.strings("keys", "*")).containsExactly("good");
    }

    @Test
    void splitsABatchThatExceedsTheLimitOfRequests() {
        IntStream.range(0, 20).forEach(i -> source.ask("set", i, "x".repeat(i == 5 ? 9_000 : 900)));
        callBytesMax = 4_000;
        assertThat(migrate().isComplete()).isTrue();
        assertSame("get", 5);
        assertThat(cluster.ask("dbsize")).isEqualTo(":20");
    }

    @Test
    void copiesFromAnOlderServerThatRepeatsAKey() {
        source.ask("set", "k", "v", "ex", 1_000);
        server.replies.put("PEXPIRETIME", "-ERR unknown command\r\n");
        server.replies.put("MEMORY", "-ERR unknown command\r\n");
        server.replies.put("SCAN 0 COUNT 1000", "*2\r\n$1\r\n7\r\n*1\r\n$1\r\nk\r\n");
        server.replies.put("SCAN 7 COUNT 1000", "*2\r\n$1\r\n0\r\n*1\r\n$1\r\nk\r\n");
        long before = System.currentTimeMillis();
        cluster.node.nowMillis = before;

        assertThat(migrate().text()).startsWith("copied 1 key\n");

        assertThat(Long.parseLong(cluster.ask("pexpiretime", "k").substring(1)) - 1_000_000)
                .isBetween(before, System.currentTimeMillis());
    }

    @Test
    void restoresTheValuesOfANewerServerInOneCall() {
        IntStream.range(0, 50).forEach(i -> source.ask("set", i, "v"));
        server.replies.put("DUMP", FakeSource.bulk("\0\1v\16\0checksum"));
        List<String> calls = new ArrayList<>();
        beforeCall = calls::add;
        assertThat(migrate().text()).startsWith("copied 50 keys\n");
        assertThat(calls).filteredOn(units -> units.contains("RESTORE")).hasSize(1);
    }

    @Test
    void takesTheCredentialsAndTheDatabaseFromAUrl() {
        source.ask("set", "first", "v");
        source.database = 2;
        source.ask("set", "second", "v");
        server.replies.put("AUTH", "-WRONGPASS\r\n");
        server.replies.put("AUTH ann p@ss+", "+OK\r\n");
        server.info = "cluster_enabled:1\r\n";

        migrate(at("redis://ann:p%40ss+@" + server.start() + "/2"));

        assertThat(cluster.ask("dbsize")).isEqualTo(":0");
        cluster.database = 2;
        assertThat(cluster.strings("keys", "*")).containsExactly("second");
        assertThat(String.join("\n", warnings)).contains("other databases", "each shard");
    }

    @ParameterizedTest
    @CsvSource({"cache, cache:6379, false", "rediss://:secret@cache:1/, cache:1, true", "[::1]:7, [::1]:7, false"})
    void parsesAnAddress(String text, String server, boolean hasTls) {
        SourceAddress address = SourceAddress.of(at(text));
        assertThat(address).hasToString(server);
        assertThat(address.tls().isPresent()).isEqualTo(hasTls);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "http://cache", "redis://:secret@cache:99999", "cache:1/x"})
    void refusesAMalformedAddressWithoutRepeatingIt(String text) {
        assertThatThrownBy(() -> SourceAddress.of(at(text)))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageStartingWith("--from must be")
                .hasMessageNotContaining("secret");
    }

    @ParameterizedTest
    @CsvSource({
        "INFO, -NOAUTH Authentication required, PERMISSION_DENIED, --from-password-file",
        "INFO, HTTP/1.1 400, UNAVAILABLE, nothing was copied",
        "INFO, '', UNAVAILABLE, the connection was closed",
        "SCAN, -LOADING, FAILED, the copy is unfinished",
        "SCAN, '', FAILED, repeat the command with --replace"
    })
    void saysWhatAFailureOfTheSourceHasLeft(String command, String reply, String code, String advice) {
        source.ask("set", "k", "v");
        server.replies.put(command, reply.isEmpty() ? FakeSource.HANG_UP : reply + "\r\n");
        assertThatThrownBy(this::migrate)
                .hasMessageContaining(advice)
                .isInstanceOfSatisfying(
                        MigrationException.class, e -> assertThat(e.code()).isEqualTo(code));
    }

    @Test
    void theUnfinishedPiecesOfAFailedCopyExpire() {
        source.fill("rpush", "k", 3, i -> Stream.of(("piece" + i).repeat(40_000)));
        beforeCall = units -> {
            if (units.contains("piece2")) {
                throw new IllegalStateException("no leader");
            }
        };
        assertThatThrownBy(this::migrate).hasMessageStartingWith("no leader; the copy is unfinished");
        assertThat(cluster.ask("dbsize")).isEqualTo(":1");
        cluster.node.tick(3_600_000);
        assertThat(cluster.ask("dbsize")).isEqualTo(":0");
    }

    @Test
    void refusesAClusterThatIsNotUpgraded() {
        source.ask("set", "k", "v");
        cluster.node.version = 2;
        assertThatThrownBy(this::migrate).hasMessageContaining("upgrade all its nodes");
        assertThat(cluster.ask("dbsize")).isEqualTo(":0");
    }
}
