package io.quorate.runtime.host;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.api.ConsensusException;
import io.quorate.api.MembershipChange;
import io.quorate.api.NodeId;
import io.quorate.runtime.Input;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** A core with the defaults of {@code joinedAt} and {@code mayHaveInitialData} runs while safe. */
class CoreDefaultsTest {

    @Test
    void aReplicaThatHasJoinedIsRefused() {
        try (Rig rig = Rig.started()) {
            rig.core().joinedAt(0);
            assertThatThrownBy(() -> rig.core().joinedAt(7))
                    .isInstanceOf(ConsensusException.class)
                    .hasMessageContaining("ScriptedCore must implement ProtocolCore.joinedAt");
        }
    }

    @Test
    void foundersWithInitialDataRunButKeepTheirMembers() {
        try (Rig rig = new Rig()) {
            rig.journal.hasInitialData = true;
            rig.engine.start();
            rig.isKnown();
            MembershipChange change =
                    new MembershipChange(0, rig.engine.status().membership().members());

            CompletableFuture<?> outcome = rig.engine.changeMembership(change).toCompletableFuture();
            rig.lanes.runAll();

            assertThat(outcome).isCompletedExceptionally();
            assertThatThrownBy(outcome::join).hasMessageContaining("must implement ProtocolCore.mayHaveInitialData");
            assertThat(rig.core().inputs).noneMatch(Input.MembershipRequested.class::isInstance);
        }
    }

    @Test
    void anotherReplicaDoesNotStartWithoutTheInitialData() {
        try (Rig rig = new Rig(NodeId.of(3))) {
            rig.journal.hasInitialData = true;
            assertThatThrownBy(rig.engine::start)
                    .isInstanceOf(ConsensusException.class)
                    .hasMessageContaining("must implement ProtocolCore.mayHaveInitialData");
        }
    }

    @Test
    void anotherReplicaThatHasAStateStarts() {
        try (Rig rig = new Rig(NodeId.of(3))) {
            rig.journal.hasInitialData = true;
            rig.journal.position = 9;
            rig.engine.start();
            assertThat(rig.core().history).containsExactly("start 9");
        }
    }
}
