package io.quorate.server.disk;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.ConsensusError;
import io.quorate.api.NodeId;
import io.quorate.server.disk.DiskFullPolicy.Disk;
import io.quorate.server.disk.DiskFullPolicy.Voter;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DiskFullPolicyTest {

    /** What node 1 does as the leader of voters with these disks; the last is furthest. */
    private static DiskFullPolicy led(Disk... disks) {
        return led("majority", disks);
    }

    private static DiskFullPolicy led(String quorum, Disk... disks) {
        List<Voter> voters = new ArrayList<>();
        for (Disk disk : disks) {
            voters.add(new Voter(NodeId.of(voters.size() + 1), disk, true));
        }
        return DiskFullPolicy.of(NodeId.of(1), voters, quorum, NodeId::value);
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
        assertThat(writers.refusal().map(refusal -> refusal.error().error()))
                .get()
                .isInstanceOfSatisfying(
                        ConsensusError.DiskFull.class,
                        full -> assertThat(full.message()).contains("nodes 2, 3 have no disk space"));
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

    /** The disks of nodes 1, 2, ...: + has space, F is full, - is down. */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "majority | +F- | refuses",
                "majority | +-- | accepts",
                "majority | F+- | refuses",
                "majority | ++F+- | accepts",
                "unknown | +FF | refuses",
                "simple:3,3 | ++F | refuses",
                "simple:3,3 | F++ | refuses",
                "simple:4,2 | ++FFF | accepts",
                "simple:4,2 | FFF++ | transfers",
                "simple:4,2 | F++-- | refuses",
                "weighted:1=1,2=1,3=3 | ++F | refuses",
                "weighted:1=3,2=1,3=1 | +FF | accepts",
                "grid:2x2 | +F+F | accepts",
                "grid:2x2 | ++FF | refuses",
                "grid:2x2 | F+F+ | transfers"
            })
    void theQuorumOfTheEngineDecides(String quorum, String disks, String expected) {
        Map<Character, Disk> kinds = Map.of('+', Disk.HAS_SPACE, 'F', Disk.FULL, '-', Disk.DOWN);
        DiskFullPolicy policy = led(
                quorum, disks.chars().mapToObj(sign -> kinds.get((char) sign)).toArray(Disk[]::new));
        assertThat(policy.refusal().isPresent()).isEqualTo(expected.equals("refuses"));
        assertThat(policy.successor().isPresent()).isEqualTo(expected.equals("transfers"));
    }

    @Test
    void deletionsGoOnWhileAQuorumIsNotExhausted() {
        assertThat(allowsDeletions(led(Disk.FULL))).isTrue();
        assertThat(allowsDeletions(led(Disk.FULL, Disk.FULL, Disk.EXHAUSTED))).isTrue();
        assertThat(allowsDeletions(led(Disk.HAS_SPACE, Disk.FULL, Disk.DOWN))).isTrue();
        assertThat(allowsDeletions(led(Disk.EXHAUSTED))).isFalse();
        assertThat(allowsDeletions(led(Disk.HAS_SPACE, Disk.EXHAUSTED, Disk.EXHAUSTED)))
                .isFalse();
        assertThat(allowsDeletions(led(Disk.FULL, Disk.EXHAUSTED, Disk.DOWN))).isFalse();
    }

    private static boolean allowsDeletions(DiskFullPolicy policy) {
        return policy.refusal().orElseThrow().allowsDeletions();
    }

    @Test
    void anExhaustedLeaderLetsANodeLeadThatCanDelete() {
        DiskFullPolicy policy = led(Disk.EXHAUSTED, Disk.FULL, Disk.FULL);
        assertThat(policy.successor()).contains(NodeId.of(3));
        assertThat(allowsDeletions(policy)).isFalse();
    }
}
