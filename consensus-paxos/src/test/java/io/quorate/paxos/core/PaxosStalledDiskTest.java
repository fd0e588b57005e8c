package io.quorate.paxos.core;

import static io.quorate.paxos.core.Bench.N2;
import static io.quorate.paxos.core.Bench.N3;
import static io.quorate.paxos.core.Bench.N4;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.NodeId;
import io.quorate.paxos.core.PaxosMessage.Accept;
import io.quorate.paxos.core.PaxosMessage.Accepted;
import io.quorate.paxos.core.PaxosMessage.LeadNow;
import io.quorate.paxos.core.PaxosMessage.PriorityQuery;
import io.quorate.paxos.core.PaxosMessage.PriorityReply;
import io.quorate.paxos.core.PaxosMessage.Probe;
import io.quorate.paxos.core.PaxosMessage.Range;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A leader whose disk syncs nothing, while its peers' disks work. */
class PaxosStalledDiskTest {

    private static final int ELECTION_TICKS = 10;
    private static final int PAUSE_TIMEOUTS = 600;

    /** Three of these exceed the backlog of twice the window. */
    private static final String LARGE = "x".repeat(7_000);

    private Bench bench = Bench.of(3);
    private long ballot;
    private long heartbeats;
    private boolean applies = true;

    /** The last slot that was proposed; the first is the barrier. */
    private long slot = 1;

    private void decideWithoutOwnDisk(int commands) {
        ballot = bench.lead();
        bench.sync();
        confirm(N2, N3);
        for (int i = 0; i < commands; i++) {
            bench.propose(++slot, LARGE);
            confirm(N2, N3);
        }
    }

    private void confirm(NodeId... peers) {
        long decided = bench.core.learner().decided();
        long seq = bench.sent.stream()
                .mapToLong(sent -> sent.message() instanceof Accept accept ? accept.seq() : 0)
                .max()
                .orElse(0);
        for (NodeId peer : peers) {
            bench.receive(peer, new Accepted(ballot, seq, List.of(new Range(slot, slot)), decided));
        }
        if (applies && bench.core.learner().decided() > decided) {
            bench.applied(bench.core.learner().decided());
        }
    }

    private List<LeadNow> handOversWithin(int timeouts, NodeId... peers) {
        for (int i = 0; i < timeouts * ELECTION_TICKS; i++) {
            bench.tick(1);
            confirm(peers);
        }
        return bench.take(LeadNow.class);
    }

    private Bench heartbeatOf(long successor) {
        return bench.receive(N2, new Accept(successor, ++heartbeats, slot, slot, List.of()));
    }

    @Test
    void itHandsOverOnceItCanProposeNoMore() {
        decideWithoutOwnDisk(3);
        bench.propose(99, "waits");
        assertThat(bench.assigned).containsOnlyKeys(2L, 3L, 4L);

        assertThat(handOversWithin(3, N2, N3)).as("for a short stall").isEmpty();
        assertThat(handOversWithin(2, N2, N3)).contains(new LeadNow(ballot, false));
    }

    @Test
    void itHandsOverWhileItsLearnerIsBehind() {
        applies = false;
        decideWithoutOwnDisk(3);
        assertThat(bench.core.learner().isBehind()).isTrue();

        assertThat(handOversWithin(5, N2, N3)).contains(new LeadNow(ballot, false));
    }

    @Test
    void itPausesBeforeItsPriorityClaimsLeadershipBack() {
        decideWithoutOwnDisk(3);
        handOversWithin(5, N2, N3);
        long successor = Ballot.after(ballot, N2);
        heartbeatOf(successor).sync();

        assertThat(claimsAfter(1, successor)).isEmpty();
        assertThat(claimsAfter(PAUSE_TIMEOUTS, successor)).isNotEmpty();
    }

    private List<PriorityReply> claimsAfter(int timeouts, long successor) {
        for (int i = 0; i < timeouts * ELECTION_TICKS; i++) {
            heartbeatOf(successor).tick(1);
        }
        return bench.receive(N2, new PriorityQuery(successor, 1)).take(PriorityReply.class);
    }

    @Test
    void itAcceptsLeadershipOnlyOnceItsDiskWorks() {
        decideWithoutOwnDisk(3);
        handOversWithin(5, N2, N3);
        long successor = Ballot.after(ballot, N2);
        heartbeatOf(successor);

        bench.receive(N2, new LeadNow(successor, false));
        assertThat(bench.core.acceptor().promised()).isEqualTo(successor);
        bench.sync().receive(N2, new LeadNow(successor, false));
        assertThat(bench.core.acceptor().promised()).isGreaterThan(successor);
    }

    @Test
    void itCampaignsSoonAfterALongStall() {
        decideWithoutOwnDisk(3);
        bench.tick(5 * ELECTION_TICKS).take();
        assertThat(bench.core.leadership()).as("without replies").isEmpty();
        assertThat(bench.tick(100 * ELECTION_TICKS).take(Probe.class)).isEmpty();

        assertThat(bench.sync().tick(3 * ELECTION_TICKS).take(Probe.class)).isNotEmpty();
    }

    @Test
    void itStaysUntilTheOthersCanElectWithoutIt() {
        bench = Bench.of(4);
        decideWithoutOwnDisk(3);
        assertThat(handOversWithin(10, N2, N3)).isEmpty();
        assertThat(handOversWithin(1, N2, N3, N4)).isNotEmpty();
    }

    @Test
    void itStaysForLongerWhileItCanPropose() {
        decideWithoutOwnDisk(2);
        assertThat(handOversWithin(9, N2, N3)).isEmpty();
        assertThat(handOversWithin(2, N2, N3)).isNotEmpty();
    }

    @Test
    void itStaysIfTheOthersCannotDecideWithoutIt() {
        decideWithoutOwnDisk(2);
        bench.propose(++slot, LARGE);
        assertThat(handOversWithin(10, N2)).isEmpty();
        assertThat(bench.core.leadership()).isPresent();
    }
}
