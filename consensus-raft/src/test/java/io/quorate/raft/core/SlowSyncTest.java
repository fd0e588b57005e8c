package io.quorate.raft.core;

import static io.quorate.raft.core.TestNode.HEARTBEAT;
import static io.quorate.raft.core.TestNode.append;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.raft.core.RaftMessage.AppendEntries;
import io.quorate.raft.core.RaftMessage.AppendEntriesReply;
import io.quorate.raft.core.RaftMessage.ReadIndex;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A follower whose sync takes long stays in touch with its leader. */
class SlowSyncTest {

    private static final AppendEntries AFTER_ENTRY_2 = append(1, 2, 1, 1);

    /** Entry 1 is durable, and entry 2 is not. */
    private static TestNode syncing() {
        return TestNode.of(3).following(2, 1, 1, 1).receive(2, append(1, 1, 1, 1, 1));
    }

    /** The indexes that the node confirms at once, after one more interval and a heartbeat. */
    private static List<Long> confirmedAtOnce(TestNode node, AppendEntries heartbeat) {
        return node.tick(HEARTBEAT).forget().receive(2, heartbeat).effects.sent.stream()
                .filter(sent -> !sent.whenDurable())
                .map(sent -> ((AppendEntriesReply) sent.message()).matchIndex())
                .toList();
    }

    private static boolean requestsReadIndexAtOnce(TestNode node) {
        assertThat(node.forget().read(5).count(ReadIndex.class)).isEqualTo(1);
        return node.effects.sent.stream().noneMatch(sent -> sent.whenDurable());
    }

    @Test
    void aHeartbeatIsAnsweredAtOnceWithTheDurableEntriesOnly() {
        TestNode node = syncing();
        assertThat(confirmedAtOnce(node, AFTER_ENTRY_2)).containsExactly(1L);
        assertThat(node.count(AppendEntriesReply.class)).isEqualTo(1);
    }

    @Test
    void durableEntriesThatTheHeartbeatHasNotMatchedAreNotConfirmed() {
        TestNode node = TestNode.of(3).following(2, 1, 0, 1, 1).receive(2, append(1, 2, 1, 0, 1));
        assertThat(confirmedAtOnce(node, append(1, 1, 1, 0))).containsExactly(1L);
    }

    @Test
    void nothingLeavesInATermThatIsNotDurable() {
        assertThat(confirmedAtOnce(syncing(), append(2, 2, 1, 1))).isEmpty();
    }

    @Test
    void aReadDoesNotWaitForTheSyncOfEntries() {
        assertThat(requestsReadIndexAtOnce(syncing())).isTrue();
    }

    @Test
    void aReadWaitsForTheSyncOfTheTerm() {
        assertThat(requestsReadIndexAtOnce(syncing().receive(2, append(2, 2, 1, 1))))
                .isFalse();
    }

    @Test
    void aReadIsConfirmedByAMessageWithoutEntries() {
        TestNode node = TestNode.of(3).leadAndCommit().forget();
        node.core.onProposed(1, Bytes.utf8("a"), node.effects);
        node.read(5);
        assertThat(node.appendsTo(2))
                .extracting(append -> append.entries().size())
                .containsExactly(0, 1);
        assertThat(node.receive(2, TestNode.success(node.appendsTo(2).get(0))).effects.reads)
                .containsEntry(5L, 1L);
    }

    @Test
    void aHeartbeatsReplyThatOvertakesThatOfAProbeResendsNothing() {
        TestNode node = TestNode.of(3).lead().forget().tick(HEARTBEAT);
        node.accept(2).tick(HEARTBEAT);
        assertThat(node.appendsTo(2)).allMatch(append -> append.entries().isEmpty());
    }

    @Test
    void aReadWaitsForTheSyncOfTheBootCount() {
        assertThat(requestsReadIndexAtOnce(syncing().booted().receive(2, AFTER_ENTRY_2)))
                .isFalse();
    }

    @Test
    void aVoterThatStoresNothingDoesNotCountForAChangeOfMembers() {
        TestNode node = TestNode.of(3).leadAndCommit().accept(3).propose(1, "x").durable();
        for (int i = 0; i < TestNode.ELECTION_MIN; i++) {
            AppendEntries last = node.tick(1).accept(3).lastAppendTo(2);
            node.receive(2, new AppendEntriesReply(1, true, 2, 1, 0, 0, last.session(), last.sequence(), 0));
        }
        node.change(5, 0, TestNode.members(2));
        assertThat(node.effects.refused).containsKey(5L);

        node.accept(2).change(6, 0, TestNode.members(2)).accept(2);
        assertThat(node.effects.refused).doesNotContainKey(6L);
        assertThat(node.raft.configuration().isJoint()).isTrue();
    }

    @Test
    void aDiskThatHasStalledForGoodSilencesTheNode() {
        TestNode node = syncing();
        for (int ticks = HEARTBEAT; ticks <= node.raft.config().timing().stallTicks(); ticks += HEARTBEAT) {
            assertThat(confirmedAtOnce(node, AFTER_ENTRY_2)).containsExactly(1L);
        }
        assertThat(confirmedAtOnce(node, AFTER_ENTRY_2)).isEmpty();
    }
}
