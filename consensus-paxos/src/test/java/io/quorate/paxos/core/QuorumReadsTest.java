package io.quorate.paxos.core;

import static io.quorate.paxos.core.Bench.N1;
import static io.quorate.paxos.core.Bench.N2;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.paxos.core.PaxosMessage.QuorumReadReply;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class QuorumReadsTest {

    private final Configuration voters = Configuration.of(0, 0, Bench.voters(1, 3), "majority");

    @Test
    void aQuorumReleasesOnlyTheReadThatItAnswered() {
        QuorumReads reads = new QuorumReads();
        for (long id = 1; id <= 3; id++) {
            reads.askedQuorum(id, 100, voters);
        }
        reads.add(N1, new QuorumReadReply(0, 2, 7));
        reads.add(N2, new QuorumReadReply(0, 2, 7));

        Map<Long, Long> released = new TreeMap<>();
        reads.release(7, voters, released::put);

        assertThat(released).isEqualTo(Map.of(2L, 7L));
        assertThat(reads.expireQuorumReads(100)).containsExactly(1L, 3L);
    }
}
