package io.quorate.paxos.core;

import static io.quorate.paxos.core.Bench.N1;
import static io.quorate.paxos.core.Bench.N2;
import static io.quorate.paxos.core.Bench.N4;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.api.Bytes;
import io.quorate.api.ConsensusError;
import io.quorate.api.ConsensusException;
import io.quorate.api.Membership;
import io.quorate.api.SnapshotInfo;
import io.quorate.paxos.core.PaxosMessage.Accept;
import io.quorate.paxos.core.PaxosMessage.Accepted;
import io.quorate.paxos.core.PaxosMessage.Range;
import io.quorate.paxos.core.PaxosMessage.SnapshotNote;
import io.quorate.runtime.CoreFactory.CoreContext;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Snapshots that overtake a leader, replace the first slots, or cannot be used. */
class PaxosSnapshotsTest {

    private static final long B2 = Ballot.of(1, N2);
    private static final SnapshotInfo UNREADABLE = new SnapshotInfo(5, Bytes.utf8("?"), 1, 0);

    private static Item item(long slot) {
        return new Item(slot, B2, 0, Value.command(Bytes.utf8("v" + slot)));
    }

    private static PaxosCore unstarted() {
        return new PaxosCore(
                new CoreContext(N1, Membership.initial(Bench.voters(1, 3)), 1, Duration.ofMillis(10)),
                Bench.config("majority"));
    }

    /** The snapshot does not tell whether the leader's own values were chosen in those slots. */
    @Test
    void aLeaderStepsDownWhenASnapshotCoversItsOpenProposals() {
        Bench bench = Bench.of(3);
        bench.lead();
        bench.propose(1, "x").sync();

        bench.install(5);

        assertThat(bench.core.leadership()).isEmpty();
        assertThat(bench.abandoned).singleElement().isInstanceOf(ConsensusError.LeadershipLost.class);
    }

    @Test
    void aNodeWithoutTheInitialDataDoesNotAcceptTheFirstSlot() {
        Bench bench = Bench.of(N4, 3, Bench.config("majority"));
        bench.core.mayHaveInitialData();

        bench.receive(N2, new Accept(B2, 1, 0, 2, List.of(item(1), item(2)))).sync();

        assertThat(bench.decided).isEmpty();
        assertThat(bench.take(Accepted.class).get(0).ranges()).containsExactly(new Range(2, 2));
    }

    @Test
    void aFoundingVoterHasTheInitialDataAndAcceptsTheFirstSlot() {
        Bench bench = Bench.of(3);
        bench.core.mayHaveInitialData();

        bench.receive(N2, new Accept(B2, 1, 0, 2, List.of(item(1), item(2)))).sync();

        assertThat(bench.decided).containsOnlyKeys(1L, 2L);
    }

    @Test
    void aReplayBringsNoDiscardedSlotBack() {
        PaxosCore core = unstarted();

        core.replay(1, Records.checkpoint(B2, 5, 5));
        core.replay(2, Records.accepted(List.of(item(5), item(6))));

        assertThat(core.acceptor().slots().from(1))
                .extracting(slot -> slot.number)
                .containsExactly(6L);
    }

    @Test
    void anOfferWithAnUnreadableHeaderIsIgnored() {
        Bench bench = Bench.of(3);

        bench.core.onSnapshotOffered(N2, new SnapshotNote(5), UNREADABLE, bench);

        assertThat(bench.snapshotAccepted).isFalse();
    }

    @Test
    void aStoredSnapshotWithAnUnreadableHeaderIsCorrupt() {
        assertThatThrownBy(() -> unstarted().restore(UNREADABLE))
                .isInstanceOfSatisfying(
                        ConsensusException.class, e -> assertThat(e.error()).isInstanceOf(ConsensusError.Corrupt.class))
                .hasMessageContaining("the snapshot of position 5");
    }

    @Test
    void aNoteWithoutItsSnapshotIsIgnored() {
        assertThat(Bench.of(3).receive(N2, new SnapshotNote(5)).take()).isEmpty();
    }
}
