package io.quorate.admin.port;

import static io.quorate.admin.port.GroupCaller.command;
import static io.quorate.admin.port.GroupCaller.failureOf;
import static io.quorate.admin.port.GroupCaller.named;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Member;
import io.quorate.api.NodeId;
import io.quorate.api.Replica;
import io.quorate.api.ReplicaNode;
import io.quorate.group.v1.Failure;
import io.quorate.group.v1.MemberAddress;
import io.quorate.group.v1.MembersReply;
import io.quorate.group.v1.QueryReply;
import io.quorate.group.v1.SubmitReply;
import io.quorate.group.v1.SubmitRequest;
import io.quorate.process.UnusedPorts;
import io.quorate.support.OpenParts;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The protocol at the client ports of three replicas, and of a node with many groups. */
@Timeout(120)
@Tag("slow")
class ClientPortGroupTest {

    private final OpenParts parts = new OpenParts();
    private final List<String> addresses = new ArrayList<>();
    private final List<GroupCaller> callers = new ArrayList<>();
    private final Replica[] replicas = new Replica[3];

    @TempDir
    private Path folder;

    @BeforeEach
    void findPorts() throws IOException {
        UnusedPorts.find(6).forEach(port -> addresses.add("127.0.0.1:" + port));
        addresses.subList(3, 6).forEach(at -> callers.add(parts.add(new GroupCaller(at))));
    }

    @AfterEach
    void closeAll() {
        parts.close();
    }

    private void start(String engine, int... indexes) {
        List<Member> members = Member.voters(addresses.subList(0, 3).toArray(String[]::new));
        for (int i : indexes) {
            replicas[i] = parts.add(Replica.builder(NodeId.of(i + 1), members, folder.resolve("n" + i), new Tally())
                    .engine(engine)
                    .transport("thrift", Map.of("reconnect_max", "200ms"))
                    .clientPort(addresses.get(3 + i))
                    .start());
        }
    }

    /** A replica answers with what it knows after a moment, which may lack the leader or a peer's address. */
    private static MembersReply awaitMembers(GroupCaller caller) throws InterruptedException {
        AtomicReference<MembersReply> seen = new AtomicReference<>(MembersReply.getDefaultInstance());
        PortClient.await(() -> {
            MembersReply reply = caller.members();
            seen.set(reply);
            return reply.getLeader() > 0
                    && reply.getMembersList().stream()
                            .noneMatch(member -> member.getAddress().isEmpty());
        });
        return seen.get();
    }

    @ParameterizedTest
    @ValueSource(strings = {"raft", "paxos"})
    void commandTakesEffectOnceWhereverItIsRepeated(String engine) throws InterruptedException {
        start(engine, 0, 1, 2);
        String session = callers.get(0).open();
        SubmitRequest.Builder inSession = command("5", session, 1);
        SubmitRequest.Builder keyed = command("7").setKey("k");
        for (GroupCaller caller : callers) {
            assertThat(caller.result(inSession)).isEqualTo("5");
            assertThat(caller.result(keyed)).isEqualTo("12");
        }
        MembersReply members = awaitMembers(callers.get(1));
        assertThat(members.getMembersList())
                .extracting(MemberAddress::getAddress)
                .isEqualTo(addresses.subList(3, 6));

        int leader = members.getLeader() - 1;
        replicas[leader].close();
        GroupCaller survivor = callers.get((leader + 1) % 3);

        assertThat(survivor.result(inSession)).isEqualTo("5");
        assertThat(survivor.result(command("7", session, 2).setKey("k"))).isEqualTo("12");
        String position = survivor.submit(command("1", session, 3)).getPosition();
        QueryReply read = callers.get((leader + 2) % 3).query(named("sum").setAtLeast(position));
        assertThat(read.getResult().getValue().toStringUtf8()).isEqualTo("13");
    }

    @Test
    void groupOfAMajorityOpensSessionsThatSurviveASnapshotAndARestart() {
        start("raft", 0, 1);
        replicas[0].found();
        String session = callers.get(0).open();
        assertThat(callers.get(1).result(command("5", session, 1))).isEqualTo("5");
        replicas[0].admin().snapshot().toCompletableFuture().join();
        replicas[0].close();
        replicas[1].close();

        start("raft", 0, 1);

        assertThat(callers.get(0).result(command("5", session, 1))).isEqualTo("5");
        assertThat(callers.get(1).result(command("1", callers.get(1).open(), 1)))
                .isEqualTo("6");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void firstSessionOfAGroupInUseNeedsNoMemberThatIsDown(boolean wasHeard) throws InterruptedException {
        start("raft", 0, 1);
        replicas[0].found();
        if (wasHeard) {
            start("raft", 2);
            PortClient.await(
                    () -> !callers.get(0).members().getMembers(2).getAddress().isEmpty());
            replicas[2].close();
        }
        assertThat(callers.get(0).result(command("7").setKey("k"))).isEqualTo("7");

        assertThat(callers.get(0).result(command("1", callers.get(0).open(), 1)))
                .isEqualTo("8");
    }

    @Test
    void requestNamesItsGroupOfANode() {
        List<Member> nodes = Member.voters(addresses.get(0));
        ReplicaNode node = parts.add(ReplicaNode.builder(NodeId.of(1), nodes, folder)
                .engine("raft")
                .transport("thrift", Map.of("reconnect_max", "200ms"))
                .clientPort(addresses.get(3))
                .start());
        GroupCaller caller = callers.get(0);
        node.add(7, nodes, new Tally());
        String session = caller.open();
        assertThat(caller.result(command("5", session, 1))).isEqualTo("5");
        node.add(8, nodes, new Tally());

        assertThat(caller.result(command("1").setKey("k").setGroup(8))).isEqualTo("1");
        SubmitReply atSeven = caller.submit(command("1").setKey("k").setGroup(7));

        assertThat(atSeven.getResult().getValue().toStringUtf8()).isEqualTo("6");
        assertThat(failureOf(() -> caller.submit(command("1"))).getMessage()).contains("name one");
        assertThat(failureOf(() -> caller.submit(command("1").setGroup(9))).getCode())
                .isEqualTo("UNAVAILABLE");
        assertThat(failureOf(() -> caller.submit(command("1", session, 2).setGroup(8)))
                        .getCode())
                .isEqualTo("SESSION_EXPIRED");
        Failure foreign = failureOf(() -> caller.query(named("sum").setGroup(8).setAtLeast(atSeven.getPosition())));
        assertThat(foreign.getCode()).isEqualTo("INVALID");
    }
}
