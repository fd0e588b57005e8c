package io.quorate.server.disk;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.ConsensusError;
import io.quorate.api.NodeId;
import io.quorate.server.disk.DiskFullPolicy.Disk;
import io.quorate.server.disk.DiskFullPolicy.Voter;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class DiskFullPolicyTest {

    /** What node 1 does as the leader of voters with these disks; the last is furthest. */
    private static DiskFullPolicy led(Disk... disks) {
        List<Voter> voters = new ArrayList<>();
        for (Disk disk : disks) {
            voters.add(new Voter(NodeId.of(voters.size() + 1), disk));
        }
        return DiskFullPolicy.of(NodeId.of(1), voters, NodeId::value);
    }

    private static void assertTaken(DiskFullPolicy writers) {
        assertThat(writers.refusal()).isEmpty();
        assertThat(writers.successor()).isEmpty();
    }

    @Test
    void aMajorityWithSpaceIsEnough() {
        assertTaken(led(Disk.HAS_SPACE, Disk.HAS_SPACE, Disk.HAS_SPACE));
        assertTaken(led(Disk.HAS_SPACE, Disk.FULL, Disk.HAS_SPACE));
        assertTaken(led(Disk.HAS_SPACE));
    }

    @Test
    void aNodeThatDoesNotAnswerIsNotFull() {
        assertTaken(led(Disk.HAS_SPACE, Disk.UNKNOWN, Disk.UNKNOWN));
        assertTaken(led(Disk.HAS_SPACE, Disk.UNKNOWN, Disk.FULL));
    }

    @Test
    void writesAreRefusedIfNoMajorityCanKeepThem() {
        DiskFullPolicy writers = led(Disk.HAS_SPACE, Disk.FULL, Disk.FULL);
        assertThat(writers.successor()).isEmpty();
        assertThat(writers.refusal())
                .get()
                .isInstanceOfSatisfying(
                        ConsensusError.DiskFull.class,
                        full ->
                                assertThat(full.message())
                                        .contains("nodes 2, 3 have no disk space"));
        assertThat(led(Disk.FULL, Disk.FULL, Disk.FULL).refusal()).isPresent();
        assertThat(led(Disk.FULL).refusal()).isPresent();
    }

    @Test
    void aFullLeaderLetsTheNodeLeadThatHasSpaceAndMostOfTheLog() {
        DiskFullPolicy writers = led(Disk.FULL, Disk.HAS_SPACE, Disk.HAS_SPACE);
        assertThat(writers.refusal()).isEmpty();
        assertThat(writers.successor()).contains(NodeId.of(3));
        assertThat(led(Disk.FULL, Disk.HAS_SPACE, Disk.UNKNOWN).successor()).contains(NodeId.of(2));
        assertThat(led(Disk.FULL, Disk.UNKNOWN, Disk.UNKNOWN).refusal()).isPresent();
    }
}
