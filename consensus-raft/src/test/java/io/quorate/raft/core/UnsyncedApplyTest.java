package io.quorate.raft.core;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.api.Bytes;
import io.quorate.api.SnapshotInfo;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** A leader applies what a majority of others has synced, and survives the loss of its own copy. */
class UnsyncedApplyTest {

    /** Leads term 1, with its no-op durable everywhere. */
    private static TestNode leader(RaftConfig config) {
        return TestNode.of(3, config).leadAndCommit().accept(3);
    }

    private static TestNode leader() {
        return leader(TestNode.config(false, false));
    }

    private static TestNode decide(TestNode node, String command) {
        return node.propose(node.raft.log().lastIndex(), command).accept(2).accept(3);
    }

    /** A leader whose state machine has entries 2 and 3, after a crash that has left only entry 1 in its log. */
    private static TestNode crashed() {
        TestNode node = leader();
        List<Bytes> synced = List.copyOf(node.effects.records);
        assertThat(decide(decide(node, "a"), "b").effects.commands).containsExactly("a", "b");
        return node.restartedWith(synced, 1, Optional.empty(), 3);
    }

    @Test
    void lostEntriesAreFetchedAgainButNotAppliedAgain() {
        TestNode node = crashed();
        assertThat(node.core.status().decided()).isEqualTo(3);
        node.receive(2, TestNode.append(2, 1, 1, 4, 1, 1, 2)).durable();
        assertThat(node.effects.decided).containsExactly(4L);
    }

    @Test
    void theNodeVotesByItsLogAndNotByItsState() {
        TestNode node = crashed().receive(2, new RaftMessage.RequestVote(2, 1, 1, false));
        assertThat(node.lastSent(RaftMessage.RequestVoteReply.class).voteGranted())
                .isTrue();
    }

    @Test
    void itMayCrashAgainInALaterTerm() {
        TestNode node = crashed().receive(2, TestNode.append(5, 1, 1, 1)).durable();
        assertThat(node.restarted(Optional.empty(), 3).core.status().decided()).isEqualTo(3);
    }

    @Test
    void itsOwnSnapshotReplacesTheLostEntries() {
        TestNode node = crashed();
        SnapshotInfo snapshot = node.snapshot(3);
        node.snapshotTaken(3).durable();
        assertThat(node.raft.log().baseIndex()).isEqualTo(3);
        assertThat(node.raft.log().lastTerm()).isEqualTo(1);
        assertThat(node.restarted(Optional.of(snapshot), 3).raft.commitIndex()).isEqualTo(3);
    }

    @Test
    void aStateAheadOfTheLogOfAFollowerOrOfASoleVoterIsCorrupt() {
        for (TestNode node :
                List.of(TestNode.of(3).following(2, 1, 1, 1), TestNode.of(1).lead())) {
            assertThatThrownBy(() -> node.restarted(Optional.empty(), 2))
                    .hasMessageContaining("the state machine contains 2");
        }
    }

    @Test
    void nothingIsAppliedEarlyBeforeTheNoOpIsDurable() {
        TestNode node = TestNode.of(3);
        while (node.raft.term() == 0) {
            node.tick(1);
        }
        node.durable()
                .receive(2, new RaftMessage.RequestVoteReply(1, true))
                .accept(2)
                .accept(3);
        assertThat(decide(node, "a").raft.commitIndex()).isEqualTo(2);
        assertThat(node.effects.decided).isEmpty();
        assertThat(node.durable().effects.commands).containsExactly("a");
    }

    @Test
    void aChangeOfMembersWaitsForTheSync() {
        TestNode node = leader().forget()
                .change(7, 0, TestNode.withLearners(3, 4))
                .accept(2)
                .accept(3);
        assertThat(node.raft.commitIndex()).isEqualTo(2);
        assertThat(node.effects.decided).isEmpty();
        assertThat(node.durable().effects.decided).containsExactly(2L);
    }

    /** The members that the log shows after a crash might not commit without this node. */
    @Test
    void commandsBeforeAChangeOfMembersWaitForItsSyncToo() {
        TestNode node = leader().forget()
                .propose(1, "a")
                .change(7, 0, TestNode.withLearners(3, 4))
                .accept(2)
                .accept(3);

        assertThat(node.effects.decided).isEmpty();
        assertThat(node.durable().effects.commands).containsExactly("a");
    }

    @Test
    void aRepairOfItsLogKeepsTheVoteThatShowsItHasLed() {
        TestNode node = crashed().receive(2, TestNode.append(5, 1, 1, 1)).durable();
        RaftLogFormat format = new RaftLogFormat();
        List<Bytes> repaired = format.compact(
                node.effects.records.stream().map(format::outline).toList(), Optional.empty());

        assertThat(node.restartedWith(repaired, 1, Optional.empty(), 3)
                        .core
                        .status()
                        .decided())
                .isEqualTo(3);
    }

    @Test
    void aSlowDiskHoldsTheLeaderBackAtTheLimit() {
        RaftConfig usual = TestNode.config(false, false);
        TestNode node = leader(new RaftConfig(
                        usual.timing(),
                        usual.elections(),
                        new RaftConfig.Flow(400, 4, 1_000, 1_000, 100),
                        usual.retention()))
                .applied(1)
                .forget();
        for (int i = 0; i < 5; i++) {
            decide(node, "x".repeat(32)).applied(node.raft.decisions().handed());
        }
        assertThat(node.effects.commands).hasSize(2);
        assertThat(node.durable().effects.commands).hasSize(4);
    }

    @Test
    void aLeaderWhoseDiskHasStalledForGoodNamesItsSuccessor() {
        TestNode node = decide(leader(), "a")
                .forget()
                .tick(TestNode.config(false, false).timing().stallTicks() + 1);
        assertThat(node.role()).isEqualTo("follower");
        assertThat(node.count(RaftMessage.TimeoutNow.class)).isEqualTo(1);
    }
}
