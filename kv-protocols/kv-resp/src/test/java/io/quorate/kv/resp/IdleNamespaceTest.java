package io.quorate.kv.resp;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.kv.KvErrorCode;
import io.quorate.kv.resp.TestFrontEnd.Peer;
import io.quorate.kv.resp.program.roster.Roster;
import org.junit.jupiter.api.Test;

/** The front end of a further namespace has timers only while somebody needs them. */
class IdleNamespaceTest {

    private final TestFrontEnd leader = TestFrontEnd.inNamespace(new FakeNode());
    private final TestFrontEnd follower = leader.addNode(2);

    @Test
    void clientsThatDoNotWaitNeedNoTimer() {
        assertThat(leader.connect().ask("set a 1", "get a")).isEqualTo("+OK $1 1");
        leader.passSeconds(2);

        assertThat(leader.hasTimer()).isFalse();
    }

    @Test
    void allNodesRestAfterTheLastSubscriberAndNotBefore() {
        Peer subscriber = follower.connect();
        subscriber.ask("subscribe a");
        long position = leader.node.store.appliedPosition();
        follower.passSeconds(15);
        assertThat(leader.node.store.appliedPosition()).isEqualTo(position);

        subscriber.close();
        follower.passSeconds(15);
        leader.passSeconds(2);

        assertThat(follower.hasTimer()).isFalse();
        assertThat(leader.hasTimer()).isFalse();
        follower.connect().ask("subscribe a");
        assertThat(leader.connect().ask("publish a 1")).isEqualTo(":1");
    }

    @Test
    void aRestingLeaderEndsTheClientsOfAReplicaThatHasLeft() {
        leader.passSeconds(2);
        follower.connect().ask("subscribe a");
        follower.connect().ask("blpop jobs 0");
        Peer producer = leader.connect();
        assertThat(producer.ask("rpush jobs x", "llen jobs", "publish a 1")).isEqualTo(":1 :0 :1");

        leader.node.status.clearMembers();
        leader.passSeconds(3);
        leader.node.tick(0);
        leader.node.tick(Roster.HOLD_MILLIS);

        assertThat(producer.ask("lrange jobs 0 -1", "publish a 1")).isEqualTo("*1 $1 x :0");
    }

    @Test
    void aStopEndsAllRetriesAndListeners() {
        Peer worker = leader.connect();
        worker.ask("blpop jobs 0");
        leader.node.otherwise = run -> FakeNode.failed(KvErrorCode.OUTCOME_UNKNOWN);
        worker.close();

        leader.stop();
        leader.passSeconds(11);

        assertThat(leader.hasTimer()).isFalse();
        assertThat(leader.node.listeners).isEmpty();
    }
}
