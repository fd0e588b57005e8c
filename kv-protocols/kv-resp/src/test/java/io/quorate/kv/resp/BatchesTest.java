package io.quorate.kv.resp;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Message;
import io.quorate.kv.KvErrorCode;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class BatchesTest {

    private final TestFrontEnd frontEnd = new TestFrontEnd();
    private final FakeNode node = frontEnd.node;
    private final TestFrontEnd.Peer client = frontEnd.connect();
    private final TestFrontEnd.Peer other = frontEnd.connect();

    private static CompletionStage<Message> loseReply(Supplier<CompletionStage<Message>> run) {
        return run.get().thenCompose(reply -> FakeNode.failed(KvErrorCode.OUTCOME_UNKNOWN));
    }

    @Test
    void connectionsShareOneCall() {
        client.send("get n", "incr n", "ping", "get n");
        assertThat(other.ask("multi", "incr n", "exec")).isEqualTo("+OK +QUEUED *1 :2");
        assertThat(client.replies()).isEqualTo("$-1 :1 +PONG $1 1");
        assertThat(node.programCalls).isEqualTo(1);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void lingersBrieflyForTheClientsJustAnswered(boolean comesBack) {
        CompletableFuture<Void> decided = new CompletableFuture<>();
        node.faults.add(run -> decided.thenCompose(now -> run.get()));
        client.ask("incr n");
        frontEnd.passMillis(6);
        Stream.of(other, frontEnd.connect(), frontEnd.connect()).forEach(peer -> peer.send("incr n"));
        decided.complete(null);
        assertThat(other.replies()).isEmpty();
        if (comesBack) {
            assertThat(client.ask("incr n")).isEqualTo(":1 :5");
        } else {
            frontEnd.passMillis(3);
        }
        assertThat(other.replies()).isEqualTo(":2");
        assertThat(node.programCalls).isEqualTo(2);
    }

    @Test
    void readsStayOutOfTheLog() {
        assertThat(client.ask("get k", "watch k", "multi", "keys *", "exec")).endsWith("*1 *0");
        assertThat(node.store.appliedPosition()).isZero();
    }

    @Test
    void aReadWaitsForTheWritesOfItsConnectionAlone() {
        CompletableFuture<Void> decided = new CompletableFuture<>();
        node.faults.add(run -> decided.thenCompose(now -> run.get()));
        assertThat(client.ask("incr n") + client.ask("get n", "keys *", "incr n"))
                .isEmpty();
        assertThat(other.ask("get n")).isEqualTo("$-1");
        decided.complete(null);
        assertThat(client.replies()).isEqualTo(":1 $1 1 *1 $1 n :2");
    }

    @Test
    void countsOnceThoughLeadersDieOrHang() {
        CompletableFuture<Void> replaced = new CompletableFuture<>();
        node.faults.add(BatchesTest::loseReply);
        node.faults.add(run -> FakeNode.failed(KvErrorCode.NOT_LEADER));
        node.faults.add(run -> replaced.thenCompose(now -> FakeNode.failed(KvErrorCode.OUTCOME_UNKNOWN)));
        client.send("incr n");
        frontEnd.passSeconds(1);
        replaced.complete(null);
        frontEnd.passSeconds(1);
        assertThat(client.ask("incr n")).isEqualTo(":1 :2");
    }

    @Test
    void aSlowBatchHoldsUpOnlyItsOwnConnections() {
        CompletableFuture<Void> decided = new CompletableFuture<>();
        node.faults.add(run -> decided.thenCompose(now -> run.get()));
        assertThat(client.ask("append k a") + client.ask("append k b") + other.ask("append k c"))
                .isEmpty();

        frontEnd.passMillis(20);
        assertThat(other.replies()).isEqualTo(":1");
        assertThat(client.replies()).isEmpty();

        decided.complete(null);
        frontEnd.passMillis(20);
        assertThat(client.ask("get k")).isEqualTo(":2 :3 $3 cab");
    }

    @Test
    void replacesAnExpiredSession() {
        client.ask("incr n");
        node.tick(3_600_000);
        assertThat(client.ask("incr n")).isEqualTo(":2");
    }

    @Test
    void closesIfTheSessionExpiresWhileAnOutcomeIsUnknown() {
        client.ask("incr n");
        node.faults.add(BatchesTest::loseReply);
        client.ask("incr n");
        node.tick(3_600_000);
        frontEnd.passSeconds(11);
        assertThat(client.replies()).isEmpty();
        assertThat(client.channel.isOpen()).isFalse();
        assertThat(other.ask("incr n")).isEqualTo(":3");
    }

    @Test
    void anAbandonedWriteCannotRunAfterALaterOne() {
        CompletableFuture<Void> arrives = new CompletableFuture<>();
        node.faults.add(run -> arrives.thenCompose(now -> run.get()));
        node.otherwise = run -> FakeNode.failed(KvErrorCode.NOT_LEADER);
        client.send("set k old");
        frontEnd.passSeconds(11);
        assertThat(client.replies()).isEmpty();
        assertThat(client.channel.isOpen()).isFalse();
        node.otherwise = Supplier::get;
        other.ask("set k new");
        arrives.complete(null);
        assertThat(other.ask("get k")).isEqualTo("$3 new");
    }

    @Test
    void refusesAllThatWaitWithoutAMajority() {
        node.otherwise = run -> FakeNode.failed(KvErrorCode.NO_QUORUM);
        client.send("incr n");
        frontEnd.passSeconds(9);
        assertThat(client.replies() + other.ask("incr n")).isEmpty();
        frontEnd.passSeconds(2);
        assertThat(List.of(client.replies(), other.replies())).allMatch(reply -> reply.startsWith("-CLUSTERDOWN"));
        node.otherwise = Supplier::get;
        assertThat(client.ask("incr n")).isEqualTo(":1");
    }

    @Test
    void reportsARefusalThatArrivesSlowly() {
        CompletableFuture<Void> arrives = new CompletableFuture<>();
        node.otherwise = run -> arrives.thenCompose(now -> FakeNode.failed(KvErrorCode.PROGRAM_MISSING));
        client.send("incr n");
        frontEnd.passSeconds(6);
        arrives.complete(null);
        assertThat(client.replies()).isEqualTo("-ERR PROGRAM_MISSING");
    }

    @Test
    void execDoesNotRunAfterAFailedWatch() {
        node.faults.add(run -> FakeNode.failed(KvErrorCode.CORRUPT));
        assertThat(client.ask("watch k", "multi", "incr k", "exec")).startsWith("-ERR CORRUPT +OK +QUEUED -EXECABORT");
    }

    @Test
    void execDoesNotRunAfterAWatchThatIsTooLarge() {
        TestFrontEnd.Peer client = new TestFrontEnd(4 << 20).connect();
        int size = 5 << 20;
        String watch = "*2\r\n$5\r\nWATCH\r\n$" + size + "\r\n" + "k".repeat(size);
        assertThat(client.ask(watch, "multi", "incr n", "exec")).contains("+QUEUED -EXECABORT");
        assertThat(client.ask("multi", "incr n", "exec")).isEqualTo("+OK +QUEUED *1 :1");
    }

    @Test
    void aRefusedExecEndsItsTransaction() {
        assertThat(client.ask("multi", "incr n", "exec now")).contains("-EXECABORT");
        assertThat(client.ask("incr n")).isEqualTo(":1");
    }

    @Test
    void aSlowSearchIsNotStartedAgain() {
        CompletableFuture<Void> done = new CompletableFuture<>();
        node.otherwise = run -> done.thenCompose(now -> run.get());
        client.send("keys *");

        frontEnd.passSeconds(9);
        done.complete(null);

        assertThat(client.replies()).isEqualTo("*0");
        assertThat(node.programCalls).isEqualTo(1);
    }

    @Test
    void largeReadsBeforeAWriteLeaveTheLogAfterTheFirst() {
        client.ask("setrange big 1048575 x");
        long before = node.store.appliedPosition();

        assertThat(client.ask("get big\r\n".repeat(5) + "incr n")).endsWith(":1");

        assertThat(node.store.appliedPosition()).isEqualTo(before + 2);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void anOversizedReplyFailsAlone(int version) {
        node.version = version;
        client.ask("setrange big 1048575 x");
        client.send("incr a", "mget" + " big".repeat(9), "incr a");
        assertThat(other.ask("incr b", "incr b")).isEqualTo(":1 :2");
        assertThat(client.replies()).matches(":1 -ERR .*reply exceeds.* :2");
    }

    @Test
    void aReadHasRoomFor8MiBOfValuesWithTheirFraming() {
        client.ask("setrange big 1048575 x");
        assertThat(client.ask("mget" + " big".repeat(8)).length()).isGreaterThan(8 << 20);
    }
}
