package io.quorate.kv.resp.migrate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.api.Bytes;
import io.quorate.kv.KvOutcome;
import io.quorate.kv.ProgramCall;
import io.quorate.kv.migration.MigrationResult;
import io.quorate.kv.migration.MigrationSource;
import io.quorate.kv.resp.FakeNode;
import io.quorate.kv.resp.ProgramClient;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What keeps a migration from reporting a success that is none. */
class SourceChecksTest implements PlainTarget {
    private static final String CUT_OFF = "role:slave master_link_status:down";

    private final FakeSource server = new FakeSource();
    private final ProgramClient source = server.data;
    private final ProgramClient cluster = new ProgramClient(new FakeNode());
    private final List<String> warnings = new ArrayList<>();

    @AfterEach
    void stopServer() throws IOException {
        server.close();
    }

    @Override
    public CompletableFuture<Bytes> call(ProgramCall call) {
        return CompletableFuture.completedFuture(
                ((KvOutcome.Replied) cluster.node.run(call.arguments(), Optional.empty())).reply());
    }

    @Override
    public void showProgress(long keys, long total) {}

    @Override
    public void warn(String text) {
        warnings.add(text);
    }

    private MigrationResult migrate(String... flags) {
        MigrationSource from = new MigrationSource(
                server.start(),
                Optional.empty(),
                Optional.empty(),
                Optional.of("secret"),
                Duration.ofMinutes(1),
                Set.of(flags));
        server.replies.put("AUTH", "+OK\r\n");
        return new RespMigrationProvider().migrate(from, this);
    }

    private void addInfo(String fields) {
        server.info = server.info + fields.replace(" ", "\r\n") + "\r\n";
    }

    /** Changes INFO at the first request that begins with a text, and may hang up then. */
    private void at(String request, String fields, boolean hangsUp) {
        AtomicBoolean isFirst = new AtomicBoolean(true);
        server.hangsUp = each -> {
            boolean isDue = each.startsWith(request) && isFirst.getAndSet(false);
            if (isDue) {
                addInfo(fields);
            }
            return isDue && hangsUp;
        };
    }

    @ParameterizedTest
    @CsvSource({
        CUT_OFF + ", --allow-stale",
        "role:slave master_link_status:up master_last_io_seconds_ago:45, cut off",
        "loading:1, loading",
        "'redis_mode:sentinel master0:name=m,address=db:1,slaves=1', such as db:1"
    })
    void refusesASourceThatIsNotCurrent(String info, String advice) {
        source.ask("set", "k", "v");
        addInfo(info);

        assertThatThrownBy(this::migrate).hasMessageContaining(advice).hasMessageEndingWith("nothing was copied");
        assertThat(cluster.ask("dbsize")).isEqualTo(":0");
    }

    @Test
    void copiesACutOffReplicaIfAskedAndWarns() {
        source.ask("set", "k", "v");
        addInfo(CUT_OFF);

        assertThat(migrate("--allow-stale").isComplete()).isTrue();
        assertThat(warnings).singleElement().asString().contains("cut off");
    }

    @Test
    void emptySourceDeletesNothing() {
        cluster.ask("set", "k", "v");

        assertThatThrownBy(() -> migrate("--delete-extra")).hasMessageContaining("--allow-empty");
        assertThat(cluster.ask("dbsize")).isEqualTo(":1");
    }

    @ParameterizedTest
    @ValueSource(strings = {"SCAN", "MEMORY", "DUMP b"})
    void reconnectsWithItsPasswordAndItsDatabase(String request) {
        source.database = 3;
        Stream.of("a", "b", "c").forEach(key -> source.ask("set", key, key));
        at(request, "", true);
        Predicate<String> hangsUp = server.hangsUp;
        List<String> requests = new CopyOnWriteArrayList<>();
        server.hangsUp = each -> requests.add(each) && hangsUp.test(each);

        assertThat(migrate().text()).startsWith("copied 3 keys\n");
        assertThat(requests).filteredOn("AUTH secret"::equals).hasSize(2);
    }

    @ParameterizedTest
    @CsvSource({
        "run_id:second, true, has restarted",
        "master_link_status:down, false, cut off",
        "master_replid:other, false, was replaced"
    })
    void failsIfTheSourceIsAnotherOrFallsBehindMeanwhile(String info, boolean hangsUp, String problem) {
        source.ask("set", "k", "v");
        addInfo("role:slave master_link_status:up");
        at("DUMP", info, hangsUp);

        assertThatThrownBy(this::migrate).hasMessageContainingAll(problem, "the copy is unfinished");
    }

    @ParameterizedTest
    @ValueSource(strings = {"rdb_changes_since_last_save:1", "rdb_last_save_time:7"})
    void failsAfterWritesDuringTheCopyOrASaveThatHidesThem(String info) {
        source.ask("set", "k", "v");
        at("DUMP", info, false);

        MigrationResult result = migrate();
        assertThat(result.fields().get("sourceWritten")).isEqualTo(true);
        assertThat(result.isComplete()).isFalse();
        assertThat(warnings).singleElement().asString().contains("still being written");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void deletesExtraKeysOnlyIfAskedAndNeverThoseOfAnotherShard(boolean deletes) {
        source.ask("set", "kept", "v");
        Stream.of("kept", "done ", "foreign").forEach(key -> cluster.ask("set", key, "old"));
        server.replies.put("EXISTS foreign", "-MOVED 1 other:6379\r\n");

        MigrationResult result = deletes ? migrate("--replace", "--delete-extra") : migrate("--replace");

        assertThat(result.fields().get("extra")).isEqualTo(List.of(Map.of("database", 0, "key", "done ")));
        assertThat(warnings).hasSize(deletes ? 0 : 1);
        assertThat(cluster.ask("exists", "done ")).isEqualTo(deletes ? ":0" : ":1");
        assertThat(cluster.ask("exists", "kept", "foreign")).isEqualTo(":2");
    }

    @Test
    void aDatabaseThatInfoOmitsIsStillAskedBeforeItsKeysAreDeleted() {
        source.ask("set", "k", "v");
        source.database = 1;
        source.ask("set", "kept", "v");

        cluster.database = 1;
        cluster.ask("set", "kept", "v");
        server.replies.put("INFO", FakeSource.bulk("run_id:first\r\ndb0:keys=1,expires=0\r\n"));

        migrate("--replace", "--delete-extra");
        assertThat(cluster.ask("exists", "kept")).isEqualTo(":1");
    }

    @Test
    void aSourceThatCannotSayWhetherItHasAKeyFailsTheCopy() {
        source.ask("set", "k", "v");
        cluster.ask("set", "done", "old");
        server.replies.put("EXISTS", "-BUSY a script is running\r\n");

        assertThatThrownBy(() -> migrate("--delete-extra")).hasMessageContaining("BUSY");
        assertThat(cluster.ask("exists", "done")).isEqualTo(":1");
    }
}
