package io.quorate.kv.resp;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.channel.socket.ChannelInputShutdownEvent;
import io.quorate.kv.KvErrorCode;
import io.quorate.kv.protocol.ServingState;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The writes of clients that close their connections. */
class AbandonedWritesTest {

    private final TestFrontEnd frontEnd = new TestFrontEnd();
    private final FakeNode node = frontEnd.node;
    private final TestFrontEnd.Peer leaving = frontEnd.connect();
    private final TestFrontEnd.Peer staying = frontEnd.connect();

    private void refuse(ServingState state) {
        node.state = state;
        node.otherwise = run -> FakeNode.failed(KvErrorCode.NOT_LEADER);
    }

    private void recover() {
        node.state = ServingState.SERVING;
        node.otherwise = Supplier::get;
        frontEnd.passSeconds(1);
    }

    private void closeOutput() {
        leaving.channel.pipeline().fireUserEventTriggered(ChannelInputShutdownEvent.INSTANCE);
    }

    @Test
    void pipelineThatIsClosedAtOnceRunsWhileThereIsALeader() {
        refuse(ServingState.NO_LEADER);
        staying.send("set earlier outage");
        frontEnd.passMillis(100);
        recover();
        node.faults.add(run -> FakeNode.failed(KvErrorCode.OVERLOADED));

        leaving.send("incr a", "incr a");
        closeOutput();
        frontEnd.passSeconds(1);

        assertThat(leaving.replies()).isEqualTo(":1 :2");
    }

    @Test
    void pipelineThatIsClosedAtOnceOutlastsAnElection() {
        refuse(ServingState.ELECTING);
        leaving.send("incr a", "incr a");
        closeOutput();
        frontEnd.passSeconds(2);

        recover();

        assertThat(leaving.replies()).isEqualTo(":1 :2");
    }

    @Test
    void pipelineThatIsClosedAtOnceIsDroppedAfterALongerOutage() {
        refuse(ServingState.ELECTING);
        leaving.send("incr a");
        closeOutput();
        frontEnd.passSeconds(4);

        recover();

        assertThat(leaving.replies()).contains("dropped");
        assertThat(staying.ask("exists a")).isEqualTo(":0");
    }

    @Test
    void overloadIsNoOutage() {
        node.otherwise = run -> FakeNode.failed(KvErrorCode.OVERLOADED);
        leaving.send("incr a");
        frontEnd.passSeconds(4);
        closeOutput();

        recover();

        assertThat(leaving.replies()).isEqualTo(":1");
    }

    @Test
    void outageThatAPipelineHasOutlastedIsForgottenAlthoughItWasNeverEmpty() {
        refuse(ServingState.NO_LEADER);
        leaving.send("incr a");
        frontEnd.passSeconds(4);
        leaving.send("incr a");
        CompletableFuture<Void> slowDisk = new CompletableFuture<>();
        node.faults.add(Supplier::get);
        node.faults.add(run -> slowDisk.thenCompose(done -> run.get()));
        node.state = ServingState.SERVING;
        node.otherwise = Supplier::get;
        frontEnd.passMillis(400);
        leaving.send("incr a");
        assertThat(leaving.replies()).isEqualTo(":1");

        closeOutput();
        slowDisk.complete(null);
        frontEnd.passSeconds(1);

        assertThat(leaving.replies()).isEqualTo(":2 :3");
    }

    @Test
    void writeBehindAReadThatItsClientGaveUpIsDropped() {
        refuse(ServingState.ELECTING);
        leaving.send("get a");
        frontEnd.passSeconds(1);
        leaving.send("incr a");
        closeOutput();

        recover();

        assertThat(staying.ask("exists a")).isEqualTo(":0");
    }

    @ParameterizedTest
    @CsvSource({"ELECTING,300", "SERVING,2000"})
    void writeOfAClientThatLeftDuringAnOutageIsDroppedFromItsBatch(ServingState state, int millis) {
        refuse(state);
        leaving.send("incr dropped");
        staying.send("incr kept", "incrby kept 2");
        frontEnd.passMillis(millis);

        leaving.channel.close();
        recover();

        assertThat(staying.replies()).isEqualTo(":1 :3");
        assertThat(staying.ask("exists dropped")).isEqualTo(":0");
    }

    @Test
    void noWriteRunsAfterADroppedOneAndAClientThatStillReadsIsTold() {
        refuse(ServingState.NO_LEADER);
        leaving.send("incr first");
        frontEnd.passMillis(300);
        leaving.send("select 0", "incr second");
        closeOutput();

        recover();

        assertThat(leaving.replies()).matches("-.*dropped.* \\+OK -.*dropped.*");
        assertThat(staying.ask("exists first second")).isEqualTo(":0");
    }

    @Test
    void batchThatMayHaveRunKeepsItsJobs() {
        refuse(ServingState.NO_LEADER);
        node.faults.add(run -> run.get().thenCompose(lost -> FakeNode.failed(KvErrorCode.OUTCOME_UNKNOWN)));
        leaving.send("incr sent");
        staying.send("incrby kept 5");
        frontEnd.passMillis(300);

        leaving.channel.close();
        recover();

        assertThat(staying.replies()).isEqualTo(":5");
        assertThat(staying.ask("mget sent kept")).isEqualTo("*2 $1 1 $1 5");
    }
}
