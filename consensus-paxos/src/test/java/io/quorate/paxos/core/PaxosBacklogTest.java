package io.quorate.paxos.core;

import static io.quorate.paxos.core.Bench.N2;
import static io.quorate.paxos.core.Bench.N3;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.NodeId;
import io.quorate.paxos.core.PaxosMessage.Accept;
import io.quorate.paxos.core.PaxosMessage.Accepted;
import io.quorate.paxos.core.PaxosMessage.LeadNow;
import io.quorate.paxos.core.PaxosMessage.Range;
import io.quorate.runtime.core.CatchUpLog;
import io.quorate.runtime.core.Priority;
import java.util.List;
import org.junit.jupiter.api.Test;

/** What a leader holds back from node 3, whose link is full, while node 2 keeps up. */
class PaxosBacklogTest {

    private static final int ELECTION_TICKS = 10;
    private static final int WINDOW = 8;
    private static final int CACHE_BYTES = 100_000;
    private static final int MANY = 10_000_000;

    /** The slot of the command that fills the link. */
    private static final long LAST_SENT = 2;

    private final Bench bench = Bench.of(
            3,
            new PaxosConfig(
                    2,
                    ELECTION_TICKS,
                    "majority",
                    WINDOW,
                    MANY,
                    MANY,
                    CACHE_BYTES,
                    MANY,
                    1_000,
                    5,
                    CatchUpLog.BYTES_MAX,
                    Priority.MAX,
                    0));
    private final long ballot = bench.lead();
    private long lastSlot = 1;

    PaxosBacklogTest() {
        choose(1, 200_000);
    }

    private void choose(int commands, int bytes) {
        for (int i = 0; i < commands; i++) {
            bench.propose(++lastSlot, "c".repeat(bytes)).sync();
            confirm(N2, List.of(new Range(1, lastSlot)));
        }
    }

    private List<Accept> sentTo(NodeId peer) {
        return bench.sent.stream()
                .filter(sent -> sent.to().equals(peer) && sent.message() instanceof Accept)
                .map(sent -> (Accept) sent.message())
                .toList();
    }

    private void confirm(NodeId peer, List<Range> ranges) {
        bench.receive(peer, new Accepted(ballot, sentTo(peer).getLast().seq(), ranges, 0));
    }

    private List<Long> laterSlotsSentToThird() {
        return sentTo(N3).stream()
                .flatMap(accept -> accept.items().stream())
                .map(Item::slot)
                .filter(slot -> slot > LAST_SENT)
                .toList();
    }

    @Test
    void valuesFollowInOrderOnceTheLinkHasRoomAndNoCommitOvertakesThem() {
        choose(3, 10);
        bench.tick(2);
        assertThat(laterSlotsSentToThird()).isEmpty();
        assertThat(sentTo(N3).getLast().committed()).isEqualTo(LAST_SENT);

        confirm(N3, List.of());

        assertThat(laterSlotsSentToThird()).containsExactly(3L, 4L, 5L);
        assertThat(sentTo(N3).getLast().committed()).isEqualTo(5);
    }

    @Test
    void noCommitNoticesQueueUpBeforeAFullLink() {
        int before = sentTo(N3).size();

        choose(20, 10);

        assertThat(sentTo(N2).getLast().committed()).isGreaterThan(LAST_SENT);
        assertThat(sentTo(N3)).hasSize(before);
    }

    @Test
    void aValueThatIsSentLateIsNotTakenForLost() {
        bench.propose(3, "a").tick(6);
        confirm(N3, List.of());
        List<Accept> sent = sentTo(N3);
        long before = sent.get(sent.size() - 2).seq();

        bench.receive(N3, new Accepted(ballot, before, List.of(new Range(2, 2)), 0));

        assertThat(laterSlotsSentToThird()).containsExactly(3L);
    }

    @Test
    void noMoreBytesOfChosenValuesWaitThanTheCacheHolds() {
        choose(2, CACHE_BYTES * 3 / 4);

        assertThirdMustFetch();
    }

    @Test
    void noMoreChosenValuesWaitThanFourWindows() {
        choose(4 * WINDOW + 1, 1);

        assertThirdMustFetch();
    }

    @Test
    void noChosenValuesWaitForASilentPeer() {
        choose(1, 1);
        for (int i = 0; i <= 4 * ELECTION_TICKS; i++) {
            bench.tick(1);
            confirm(N2, List.of());
        }

        assertThirdMustFetch();
    }

    private void assertThirdMustFetch() {
        bench.tick(2);
        confirm(N3, List.of());
        assertThat(laterSlotsSentToThird()).isEmpty();
        assertThat(sentTo(N3).getLast().committed()).isEqualTo(lastSlot);
    }

    @Test
    void aSuccessorGetsItsValuesBeforeItIsToldToLead() {
        choose(1, 1);
        bench.transfer(100, N3).tick(2);
        assertThat(bench.sent).noneMatch(sent -> sent.message() instanceof LeadNow);

        confirm(N3, List.of());

        assertThat(bench.sent.getLast().message()).isInstanceOf(LeadNow.class);
    }
}
