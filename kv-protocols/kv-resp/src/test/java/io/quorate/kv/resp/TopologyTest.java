package io.quorate.kv.resp;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.kv.KvErrorCode;
import io.quorate.kv.protocol.ServingState;
import io.quorate.kv.v1.MemberStatus;
import java.util.List;
import java.util.function.Supplier;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class TopologyTest {

    private static final String MASTER = "sentinel get-master-addr-by-name any";

    private final TestFrontEnd frontEnd = new TestFrontEnd();
    private final FakeNode node = frontEnd.node;
    private final TestFrontEnd.Peer client = frontEnd.connect();

    @BeforeEach
    void followNodeTwo() {
        for (int id = 1; id <= 3; id++) {
            node.status.addMembers(
                    MemberStatus.newBuilder().setNode(id).setVotes(true).setClientAddress("h:" + id));
        }
        node.status.setLeader(2);
    }

    @Test
    void namesTheLeaderOrElseItselfIfTheLeaderHasNoAddress() {
        assertThat(client.ask("cluster slots")).startsWith("*1 *5 :0 :16383 *3 $1 h :2 ");
        assertThat(client.ask("cluster keyslot {foo}bar")).isEqualTo(":12182");
        assertThat(client.ask(MASTER)).isEqualTo("*2 $1 h $1 2");
        assertThat(client.ask("role")).startsWith("*3 $6 master");
        assertThat(client.ask("info replication", "hello")).contains("role:master", "role $6 master");

        node.status.getMembersBuilder(1).clearClientAddress();
        assertThat(client.ask(MASTER)).isEqualTo("*2 $1 h $1 1");
    }

    @ParameterizedTest
    @EnumSource(names = {"ELECTING", "NO_LEADER", "NOT_A_MEMBER", "STOPPED"})
    void aNodeThatIsNotServingNamesNoMaster(ServingState state) {
        node.state = state;

        assertThat(client.ask(MASTER, "sentinel masters", "sentinel replicas any"))
                .isEqualTo("*-1 *0 *0");
        assertThat(List.of("sentinel master any", "cluster slots", "cluster shards", "cluster nodes"))
                .allSatisfy(command ->
                        assertThat(client.ask(command)).startsWith("-CLUSTERDOWN this node " + state.phrase()));
        assertThat(client.ask("cluster info")).contains("cluster_state:fail");
        assertThat(client.ask("role")).startsWith("*5 $5 slave");
        assertThat(client.ask("info"))
                .contains("role:slave", "master_link_status:down")
                .doesNotContain("role:master");
        assertThat(client.ask("hello")).contains("role $7 replica");
        assertThat(client.ask("sentinel sentinels any")).startsWith("*2 ");
        if (state != ServingState.ELECTING) {
            assertThat(client.ask("ping")).startsWith("-CLUSTERDOWN");
        }
    }

    @Test
    void aPingWaitsForTheEndOfAnElection() {
        node.state = ServingState.ELECTING;
        node.otherwise = run -> FakeNode.failed(KvErrorCode.NOT_LEADER);
        client.send("ping");
        frontEnd.passSeconds(11);
        assertThat(client.replies()).startsWith("-CLUSTERDOWN");

        assertThat(client.ask("ping")).isEmpty();
        node.otherwise = Supplier::get;
        frontEnd.passSeconds(1);
        assertThat(client.replies()).isEqualTo("+PONG");
    }

    @Test
    void aLearnerIsNeverTheMaster() {
        node.state = ServingState.SERVING_AS_LEARNER;
        node.status.getMembersBuilder(0).setVotes(false);

        assertThat(client.ask("ping", "role")).startsWith("+PONG *5 $5 slave $1 h :2 $9 connected");
        assertThat(client.ask("info replication", "hello"))
                .contains("role:slave", "master_link_status:up", "role $7 replica");
        node.status.getMembersBuilder(1).clearClientAddress();
        assertThat(client.ask(MASTER)).isEqualTo("*2 $1 h $1 3");
        node.status.getMembersBuilder(2).clearClientAddress();
        assertThat(client.ask(MASTER, "cluster slots")).startsWith("*-1 -CLUSTERDOWN this node is a learner");
    }

    @Test
    void infoAndHelloAgreeOnTheModeAndTheReplicas() {
        TestFrontEnd alone = new TestFrontEnd();
        assertThat(alone.connect().ask("info", "hello"))
                .contains("redis_mode:standalone", "cluster_enabled:0", "mode $10 standalone");

        alone.addNode(2);
        alone.addNode(3);
        assertThat(alone.connect().ask("info", "hello"))
                .contains("redis_mode:cluster", "cluster_enabled:1", "mode $7 cluster")
                .contains("connected_slaves:2 slave0:ip=host,port=2,", "slave1:ip=host,port=3,");
    }
}
