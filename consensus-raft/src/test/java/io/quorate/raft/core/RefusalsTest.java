package io.quorate.raft.core;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.api.Capability;
import io.quorate.api.ConsensusError;
import io.quorate.api.ReadMode;
import org.junit.jupiter.api.Test;

/** What the core and its parts decline to do. */
class RefusalsTest {

    @Test
    void aQuorumReadIsUnsupported() {
        TestNode node = TestNode.of(3).leadAndCommit().read(1, ReadMode.QUORUM);

        assertThat(node.effects.refused)
                .containsEntry(1L, new ConsensusError.Unsupported("raft", Capability.QUORUM_READ));
    }

    @Test
    void aCandidateSkipsNoTicks() {
        TestNode node = TestNode.of(3).tick(TestNode.ELECTION_MAX).durable();

        assertThat(node.role()).isEqualTo("candidate");
        assertThat(node.core.maySkipTicks()).isFalse();
    }

    @Test
    void aPeerThatReceivesASnapshotIsSentNoEntries() {
        Progress progress = new Progress(1, 1, 1, 0);
        assertThat(progress.maySend(1, 1)).isTrue();

        progress.sendingSnapshot();

        assertThat(progress.maySend(1, 1)).isFalse();
    }

    @Test
    void aReadFromDiskEndsNoOtherRead() {
        Loads loads = new Loads();
        loads.forSelf(3, 9, 100, new RecordedEffects());

        assertThat(loads.ended(4)).isEmpty();
        assertThat(loads.isIdle()).isFalse();
    }

    @Test
    void aSettingOutOfRangeIsNamed() {
        assertThatThrownBy(() -> TestNode.config(true, true).withPriority(101))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessage("priority 101 is out of range");
    }
}
