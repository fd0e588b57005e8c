package io.quorate.paxos.core;

import static io.quorate.paxos.core.Bench.N2;
import static io.quorate.paxos.core.Bench.N3;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.paxos.core.PaxosMessage.Accept;
import io.quorate.paxos.core.PaxosMessage.Accepted;
import io.quorate.paxos.core.PaxosMessage.LeadNow;
import io.quorate.paxos.core.PaxosMessage.QuorumRead;
import io.quorate.paxos.core.PaxosMessage.Range;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** When followers learn that a slot is chosen, with five ticks to a heartbeat as in a real node. */
class PaxosNoticeTest {

    private static final PaxosConfig CONFIG = Bench.config("majority", 5);

    private final Bench bench = Bench.of(3, CONFIG);
    private long ballot;
    private long slot = 1;

    /** Leads, and has its barrier chosen just after a heartbeat. */
    @BeforeEach
    void lead() {
        ballot = bench.lead();
        while (bench.core.now() % CONFIG.heartbeatTicks() != 0) {
            bench.tick(1);
        }
        accept();
        assertThat(announced()).containsExactly(1L, 1L);
    }

    private void propose() {
        bench.propose(++slot, "x");
    }

    private void accept() {
        bench.sync().take();
        bench.receive(N2, new Accepted(ballot, slot, List.of(new Range(slot, slot)), 0));
    }

    /** The commit positions that were sent since the last call. */
    private List<Long> announced() {
        return bench.take(Accept.class).stream().map(Accept::committed).toList();
    }

    @Test
    void theNextValueAnnouncesACommit() {
        propose();
        accept();
        assertThat(announced()).isEmpty();

        propose();
        assertThat(announced()).containsExactly(2L, 2L);
    }

    @Test
    void withoutANextValueAHeartbeatAnnouncesItAfterTwoTicks() {
        propose();
        accept();
        bench.tick(1);
        assertThat(announced()).isEmpty();
        assertThat(bench.core.quietTicks()).isZero();

        bench.tick(1);
        assertThat(announced()).containsExactly(2L, 2L);
    }

    @Test
    void aCommitAfterAPauseIsAnnouncedAtOnce() {
        bench.tick(2);
        propose();
        accept();

        assertThat(announced()).containsExactly(2L, 2L);
    }

    @Test
    void aQuorumReadWaitsForNoNotice() {
        propose();
        bench.receive(N3, new QuorumRead(1, 1));
        accept();

        assertThat(announced()).containsExactly(2L, 2L);
    }

    @Test
    void aTransferWaitsForNoNotice() {
        propose();
        accept();

        assertThat(bench.transfer(9, N2).take(LeadNow.class)).hasSize(1);
    }
}
