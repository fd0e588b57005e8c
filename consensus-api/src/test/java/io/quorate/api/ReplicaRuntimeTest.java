package io.quorate.api;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;

class ReplicaRuntimeTest {

    @Test
    void aReplicaWithoutTheRuntimeNamesItsModule() {
        assertThatThrownBy(() -> Replica.builder(
                        NodeId.of(1), Member.voters("a:1"), Path.of("data"), Election.emptyStateMachine()))
                .isInstanceOf(ConsensusException.class)
                .hasMessageContaining("io.quorate:consensus-runtime");
    }
}
