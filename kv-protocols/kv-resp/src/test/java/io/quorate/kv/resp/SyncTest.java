package io.quorate.kv.resp;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.kv.KvErrorCode;
import io.quorate.kv.protocol.KvFailure;
import io.quorate.kv.resp.TestFrontEnd.Peer;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SyncTest extends WithUsers {

    private static final String OPTIONS = "replconf capa eof rdb-only 1";
    private static final String NO_REPLICAS = "-ERR Quorate serves no Redis replicas";

    @BeforeEach
    void fill() {
        admin.ask("set key " + "v".repeat(10 * FakeExport.CHUNK_BYTES));
    }

    private FakeExport begin(Peer peer) {
        assertThat(peer.ask(OPTIONS, "sync")).isEqualTo("+OK");
        return node.exports.get(node.exports.size() - 1);
    }

    private static String receive(Peer peer, FakeExport export, int chunks) {
        StringBuilder received = new StringBuilder();
        for (int i = 0; i < chunks; i++) {
            export.sendChunk();
            received.append(peer.bytes());
        }
        return received.toString();
    }

    @Test
    void sendsTheFileBetweenTwoMarksAndNothingElse() {
        Peer peer = frontEnd.connect();
        assertThat(peer.ask("set early 1", "replconf capa eof", "replconf rdb-only 1", "sync", "ping"))
                .isEqualTo("+OK +OK +OK");
        FakeExport export = node.exports.get(0);

        String received = receive(peer, export, 100);

        String mark = received.substring(5, 45);
        assertThat(received)
                .isEqualTo("$EOF:" + mark + "\r\n" + export.file.toString(ISO_8859_1) + mark)
                .contains("REDIS0010", "early");
        assertThat(node.audited).containsExactly("default ADMIN sync (all databases) DONE keys=-1 at=-1");
        peer.idle(2);
        peer.replies();
        assertThat(peer.channel.isOpen()).isFalse();
    }

    @ParameterizedTest
    @ValueSource(strings = {"sync", "psync ? -1", "replconf listening-port 6379", "replconf rdb-only 1 rdb-channel 1"})
    void refusesEachStepOfAReplica(String request) {
        assertThat(admin.ask("replconf capa eof capa psync2")).isEqualTo("+OK");

        assertThat(admin.ask(request)).startsWith(NO_REPLICAS);
        assertThat(admin.ask("sync")).startsWith(NO_REPLICAS);
        assertThat(node.exports).isEmpty();
    }

    @Test
    void refusesWhatCannotBeSentWhole() {
        assertThat(admin.ask("replconf rdb-only 1", "sync")).contains("capa eof");
        assertThat(admin.ask("replconf rdb-filter-only functions")).contains("functions are not supported");
        assertThat(admin.ask(OPTIONS, "multi", "sync", "discard")).startsWith("+OK +OK -ERR");
        assertThat(admin.ask("hello 3", "subscribe news", "sync")).endsWith("open a new one");
        assertThat(node.exports).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"resetkeys ~shop:*", "resetkeys %W~*", "db=0", "-@dangerous", "-sync", "-acl"})
    void needsAnAdministratorWhoMayReadEverything(String loss) {
        Peer peer = newUser("operator", "~* &* +@all");
        assertThat(peer.ask(OPTIONS)).isEqualTo("+OK");
        setUser("operator", loss);

        assertThat(peer.ask("sync")).startsWith("-NOPERM");
        assertThat(node.exports).isEmpty();
        assertThat(node.refusals()).hasSize(1);
    }

    @Test
    void refusesAnAdministratorWithoutAllDatabases() {
        Peer peer = newUser("operator", "~* &* +@all db=0");
        node.edit(users ->
                users.put(node.user("operator").toBuilder().setRole("admin").build()));

        assertThat(peer.ask(OPTIONS, "sync")).startsWith("+OK -NOPERM");
        assertThat(node.exports).isEmpty();
    }

    @Test
    void waitsForTheCurrentUsers() {
        Peer peer = newUser("operator", "~* &* +@all");
        peer.ask(OPTIONS);
        node.confirmation = new CompletableFuture<>();

        assertThat(peer.ask("sync")).isEmpty();
        assertThat(node.exports).isEmpty();
    }

    @Test
    void endsWhenItsUserLosesTheRight() {
        Peer peer = newUser("operator", "~* &* +@all");
        FakeExport export = begin(peer);
        receive(peer, export, 2);

        setUser("operator", "-sync");

        assertThat(receive(peer, export, 100)).isEmpty();
        assertThat(export.isCancelled).isTrue();
    }

    @Test
    void takesOneChunkForAClientThatDoesNotReadAndThenGivesUp() {
        FakeExport export = begin(admin);
        admin.reads = false;

        receive(admin, export, 100);
        assertThat(export.sentBytes).isEqualTo(FakeExport.CHUNK_BYTES);
        assertThat(export.isCancelled).isFalse();

        admin.idle(61);
        assertThat(export.isCancelled).isTrue();
    }

    @Test
    void goesOnForAClientThatReadsSlowly() {
        FakeExport export = begin(admin);
        for (int i = 0; i < 5; i++) {
            admin.reads = false;
            receive(admin, export, 1);
            admin.idle(50);
            admin.reads = true;
            assertThat(admin.bytes()).isNotEmpty();
        }
        assertThat(export.isCancelled).isFalse();
    }

    @Test
    void aFailureIsAnErrorBeforeTheFileAndClosesTheConnectionWithinIt() {
        KvFailure failure = KvFailure.answer(KvErrorCode.INVALID_OPERATION, "broken", false);
        begin(admin).sink.fail(failure);
        assertThat(admin.replies()).isEqualTo("-ERR broken");
        assertThat(node.audited).singleElement().asString().contains("sync", "FAILED");

        FakeExport export = begin(admin);
        receive(admin, export, 2);
        export.sink.fail(failure);

        assertThat(admin.bytes()).isEmpty();
        assertThat(admin.channel.isOpen()).isFalse();
    }

    @Test
    void noInvalidationGetsIntoTheFile() {
        Peer target = frontEnd.connect();
        target.ask("hello 3");
        admin.ask("client tracking on redirect " + target.ask("client id").substring(1), "get key");
        FakeExport export = begin(target);
        receive(target, export, 2);

        admin.ask("del key");

        assertThat(receive(target, export, 100)).isNotEmpty().doesNotContain("invalidate");
    }
}
