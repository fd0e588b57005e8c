package io.quorate.server.program;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.api.NodeId;
import io.quorate.kv.ProgramId;
import io.quorate.kv.program.KvProgram;
import io.quorate.kv.program.ProgramContext;
import io.quorate.kv.program.Programs;
import io.quorate.kv.program.TimeToLive;
import io.quorate.kv.state.BoundedCall;
import io.quorate.kv.state.LimitedCall;
import io.quorate.kv.state.ProgramUse;
import io.quorate.server.peer.Features;
import io.quorate.server.peer.PeerDirectory;
import io.quorate.server.peer.TestPeers;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MemberProgramsTest {

    private static final NodeId SELF = NodeId.of(1);
    private static final NodeId PEER = NodeId.of(2);
    private static final List<NodeId> BOTH = List.of(SELF, PEER);
    private static final ProgramId FIRST = new ProgramId("p", 1);
    private static final ProgramId SECOND = new ProgramId("p", 2);

    private record Idle(String name, int version) implements KvProgram {
        @Override
        public Bytes run(ProgramContext context, List<Bytes> arguments) {
            return Bytes.EMPTY;
        }
    }

    private final Map<String, ProgramUse> used = new HashMap<>();
    private TestPeers peers;
    private PeerDirectory directory;
    private MemberPrograms members;

    @BeforeEach
    void start(@TempDir Path folder) throws IOException {
        peers = new TestPeers(folder);
        directory = peers.start(1, 0, FIRST, SECOND).directory();
        members = new MemberPrograms(directory, Programs.of(new Idle("p", 1), new Idle("p", 2)), () -> used);
    }

    @Test
    void theNewestVersionOfAllMembersRunsAndNeverAnOlderOneThanBefore() {
        directory.introduce(PEER, TestPeers.features(FIRST, SECOND));
        assertThat(members.common("p", BOTH)).contains(SECOND);
        used.put("p", new ProgramUse(FIRST, BOTH));
        assertThat(members.common("p", BOTH)).contains(SECOND);
        directory.introduce(PEER, TestPeers.features(FIRST));
        assertThat(members.common("p", BOTH)).contains(FIRST);

        used.put("p", new ProgramUse(SECOND, BOTH));

        assertThat(members.common("p", BOTH)).isEmpty();
        assertThat(members.problem("p", BOTH))
                .isEqualTo("node 2 lacks program 'p' (version 2): restart it with p.jar in QUORATE_PLUGINS");
    }

    @Test
    void aSilentMemberCountsOnlyIfTheStateNamesIt() {
        used.put("p", new ProgramUse(FIRST, List.of(SELF)));
        assertThat(members.common("p", BOTH)).isEmpty();
        assertThat(members.allHave(TimeToLive.ID, List.of(PEER))).isFalse();
        assertThat(members.problem("p", BOTH)).startsWith("node 2 has not reported");

        used.put("p", new ProgramUse(FIRST, BOTH));

        assertThat(members.common("p", BOTH)).contains(FIRST);
        assertThat(members.allHave(TimeToLive.ID, List.of(PEER))).isTrue();
    }

    @Test
    void aMemberThatComesBackSilentKeepsOnlyTheProgramsThatItHasRun() {
        peers.start(2, 0, FIRST);
        peers.advance(1_000);

        assertThat(members.common("p", BOTH)).contains(FIRST);
        peers.startSilent(2, 0);
        peers.advance(20_000);
        assertThat(members.common("p", BOTH)).isEmpty();
        used.put("p", new ProgramUse(FIRST, BOTH));
        assertThat(members.common("p", BOTH)).contains(FIRST);
    }

    @Test
    void aVersionThatPreventsADowngradeBeginsOnlyIfNoMemberWantsOne() {
        directory = peers.start(1, 0, FIRST, SECOND, LimitedCall.ID).directory();
        members = new MemberPrograms(directory, Programs.of(new Lasting("p", 2)), () -> used);

        directory.introduce(PEER, TestPeers.features(FIRST, SECOND, LimitedCall.ID));
        assertThat(members.common("p", BOTH)).as("while the peer is down").contains(FIRST);
        peers.start(2, 0, FIRST, SECOND, LimitedCall.ID);
        peers.advance(1_000);
        assertThat(members.common("p", BOTH)).contains(SECOND);
        directory.introduce(PEER, TestPeers.features(FIRST, SECOND));
        assertThat(members.common("p", BOTH)).contains(FIRST);
        used.put("p", new ProgramUse(SECOND, BOTH));
        assertThat(members.common("p", BOTH)).contains(SECOND);
    }

    @Test
    void aSilentNodeWithoutAReplicaHoldsBackOnlyWhatItMayLack() {
        ProgramId baseline = new ProgramId("resp", 4);
        ProgramId later = new ProgramId("resp", 5);
        List<NodeId> group = List.of(SELF);
        directory = peers.start(1, 0, baseline, later, FIRST).directory();
        Programs own = Programs.of(new Idle("resp", 4), new Idle("resp", 5), new Idle("p", 1));
        MemberPrograms further = new MemberPrograms(directory, own, Map::of);
        further.follow(new MemberPrograms(directory, own, () -> used), () -> BOTH);

        assertThat(further.common("resp", group)).contains(baseline);
        assertThat(further.mayLimitCalls(group)).isTrue();
        assertThat(further.common("p", group)).isEmpty();
        assertThat(further.problem("p", group)).startsWith("node 2 has not reported");

        used.put("resp", new ProgramUse(later, BOTH));
        assertThat(further.common("resp", group))
                .as("once default has called it")
                .contains(later);
        directory.introduce(PEER, TestPeers.features(FIRST));
        assertThat(further.common("p", group)).as("down, but known").contains(FIRST);
    }

    @Test
    void aRestoreBeginsNoVersionThatANodeLacksOrHoldsBack() {
        directory = peers.start(1, 0, FIRST, SECOND, LimitedCall.ID).directory();
        members = new MemberPrograms(directory, Programs.of(new Lasting("p", 2)), () -> used);
        used.put(LimitedCall.ID.name(), new ProgramUse(LimitedCall.ID, BOTH));

        assertThat(members.obstacleToRestore(SECOND, false, BOTH).orElseThrow()).startsWith("node 2 has not reported");
        assertThat(members.obstacleToRestore(SECOND, true, BOTH))
                .as("in use, beside a silent node")
                .isEmpty();
        assertThat(members.obstacleToRestore(FIRST, false, BOTH))
                .as("a retired version")
                .isEmpty();
        assertThat(members.obstacleToRestore(new ProgramId("p", 3), false, BOTH).orElseThrow())
                .contains("only older versions");
        directory.introduce(PEER, TestPeers.features(FIRST, LimitedCall.ID));
        assertThat(members.obstacleToRestore(SECOND, false, BOTH).orElseThrow()).startsWith("node 2 lacks");
        assertThat(members.obstacleToRestore(SECOND, true, BOTH)).isPresent();
        directory.introduce(PEER, TestPeers.features(FIRST, SECOND));
        assertThat(members.obstacleToRestore(SECOND, false, BOTH).orElseThrow()).contains("kv.allow_downgrade");
        assertThat(members.obstacleToRestore(SECOND, true, BOTH)).as("in use").isEmpty();
        used.put("p", new ProgramUse(SECOND, BOTH));
        assertThat(members.obstacleToRestore(SECOND, false, BOTH))
                .as("in default")
                .isEmpty();
    }

    @Test
    void theFirstNamespaceHasEndedTheWayBackToBeforeItsRelease() {
        ProgramId baseline = new ProgramId("resp", 4);
        directory = peers.start(1, 0, baseline).directory();
        members = new MemberPrograms(directory, Programs.of(new Lasting("resp", 4)), () -> used);
        assertThat(members.common("resp", List.of(SELF))).isEmpty();

        used.put(Features.CATALOG_PROGRAM, new ProgramUse(new ProgramId(Features.CATALOG_PROGRAM, 1), BOTH));
        assertThat(members.common("resp", List.of(SELF))).contains(baseline);
    }

    @Test
    void callsAreBoundedOnceEveryNodeCanAndNoneHoldsTheWayBackOpen() {
        List<NodeId> group = List.of(SELF);
        Map<String, ProgramUse> inGroup = new HashMap<>();
        directory = peers.start(1, 0, LimitedCall.ID, BoundedCall.ID).directory();
        used.put(LimitedCall.ID.name(), new ProgramUse(LimitedCall.ID, BOTH));
        MemberPrograms further = new MemberPrograms(directory, Programs.of(), () -> inGroup);
        further.follow(new MemberPrograms(directory, Programs.of(), () -> used), () -> BOTH);

        assertThat(further.mayBoundCalls(group)).as("beside a silent node").isFalse();
        directory.introduce(PEER, TestPeers.features(BoundedCall.ID));
        assertThat(further.mayBoundCalls(group)).as("with kv.allow_downgrade").isFalse();
        directory.introduce(PEER, TestPeers.features(LimitedCall.ID, BoundedCall.ID));
        assertThat(further.mayBoundCalls(group)).isTrue();

        directory.introduce(PEER, TestPeers.features(LimitedCall.ID));
        assertThat(further.mayBoundCalls(group)).as("beside 0.5.0").isFalse();
        inGroup.put(BoundedCall.ID.name(), new ProgramUse(BoundedCall.ID, group));
        assertThat(further.mayBoundCalls(group)).as("once it has begun").isTrue();
        assertThat(further.mayBoundCalls(BOTH)).isFalse();
        assertThat(further.obstacleToJoin(PEER).orElseThrow()).endsWith("upgrade it");
    }

    @Test
    void aNodeJoinsOnlyIfItIsKnownToHaveTheVersionsInUse() {
        used.put("p", new ProgramUse(SECOND, List.of(SELF)));
        assertThat(members.obstacleToJoin(PEER).orElseThrow()).startsWith("node 2 has not reported");
        directory.introduce(PEER, TestPeers.features(FIRST));
        assertThat(members.obstacleToJoin(PEER).orElseThrow()).startsWith("node 2 lacks");
        directory.introduce(PEER, TestPeers.features(SECOND));
        assertThat(members.obstacleToJoin(PEER)).isEmpty();
    }

    /** A version that ends the way back. */
    private record Lasting(String name, int version) implements KvProgram {
        @Override
        public boolean preventsDowngrade() {
            return true;
        }

        @Override
        public Bytes run(ProgramContext context, List<Bytes> arguments) {
            return Bytes.EMPTY;
        }
    }

    @Test
    void aNodeThatLacksAProgramOfTheReleaseIsToBeUpgraded() {
        ProgramId etcd = new ProgramId("etcd", 1);
        directory.introduce(PEER, new Features(Map.of(etcd, "kv-etcd-0.3.0.jar")));

        assertThat(members.problem("etcd", BOTH)).endsWith(": upgrade it to the release that has kv-etcd-0.3.0.jar");
    }
}
