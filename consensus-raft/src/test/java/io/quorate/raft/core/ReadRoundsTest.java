package io.quorate.raft.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.raft.core.RaftMessage.AppendEntries;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Which followers a leader of five nodes asks to confirm its reads. */
class ReadRoundsTest {

    private final RaftConfig usual = TestNode.config(false, false);
    private final TestNode leader = TestNode.of(
            5,
            new RaftConfig(
                    new RaftConfig.Timing(10, 50, 100, 1_000), usual.elections(), usual.flow(), usual.retention()));

    @BeforeEach
    void confirmAReadThroughNodes4And5() {
        leader.leadAndCommit().accept(4).accept(5).tick(3).forget().read(1);
        assertThat(asked()).containsExactly(2, 3, 4, 5);
        leader.accept(5).accept(4).accept(2).accept(3);
        assertThat(leader.effects.reads).containsOnlyKeys(1L);
        leader.forget();
    }

    private List<Integer> asked() {
        return IntStream.rangeClosed(2, 5)
                .filter(peer -> !leader.appendsTo(peer).isEmpty())
                .boxed()
                .toList();
    }

    @Test
    void furtherReadsOfATickAskTheFastestMajorityAndWaitForAllOfIt() {
        leader.read(2);
        assertThat(asked()).containsExactly(4, 5);
        assertThat(leader.accept(4).effects.reads).isEmpty();
        assertThat(leader.accept(5).effects.reads).containsOnlyKeys(2L);

        assertThat(leader.core.isNextTickUrgent()).isFalse();
        leader.forget().tick(1);
        assertThat(asked()).isEmpty();
        leader.read(3);
        assertThat(asked()).containsExactly(2, 3, 4, 5);
    }

    @Test
    void aSilentFollowerDelaysAReadUntilTheNextTick() {
        leader.read(2).accept(4).forget();
        assertThat(leader.core.quietTicks()).isZero();
        assertThat(leader.core.isNextTickUrgent()).isTrue();
        assertThat(leader.tick(1).accept(2).effects.reads).containsOnlyKeys(2L);

        leader.read(3).accept(2).accept(4).forget().read(4);
        assertThat(asked()).containsExactly(2, 4);
    }

    @Test
    void repliesThatTakeLongerThanATickLeaveNobodyOut() {
        leader.tick(1).read(2);
        AppendEntries round = leader.lastAppendTo(4);
        leader.tick(1).read(3).receive(4, TestNode.success(round)).receive(5, TestNode.success(round));
        assertThat(leader.effects.reads).containsOnlyKeys(2L);

        leader.forget().read(4);
        assertThat(asked()).containsExactly(2, 3, 4, 5);
    }

    @Test
    void aPartialRoundIsNoCommitNotice() {
        leader.propose(2, "first").durable().accept(4).accept(5);
        leader.propose(3, "second").durable().accept(4).accept(5);
        long committed = leader.raft.commitIndex();
        leader.read(4).accept(4).accept(5);
        assertThat(leader.lastAppendTo(2).leaderCommit()).isLessThan(committed);
        assertThat(leader.tick(2).lastAppendTo(2).leaderCommit()).isEqualTo(committed);
    }

    @Test
    void aRoundThatAllHaveGotIsNotRepeated() {
        assertThat(leader.tick(1).read(2).core.isNextTickUrgent()).isFalse();
        leader.forget().tick(2);
        assertThat(asked()).isEmpty();
    }

    @Test
    void aHeartbeatStandsInForTheRepeat() {
        leader.tick(6).read(2).accept(4).accept(5).forget().read(3);
        assertThat(asked()).containsExactly(4, 5);
        assertThat(leader.forget().tick(1).appendsTo(2)).hasSize(1);
        assertThat(leader.accept(2).accept(3).effects.reads).containsOnlyKeys(3L);
    }

    @Test
    void aFollowerThatReadsGetsTheRound() {
        leader.receive(2, new RaftMessage.ReadIndex(leader.raft.term(), 1, 7, false));
        assertThat(asked()).contains(2);
    }
}
