package io.quorate.runtime.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.NodeId;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** When the members change within a tick. The engines' tests have the other cases. */
class FastestQuorumTest {

    private static final NodeId FAST = NodeId.of(2);
    private static final NodeId SLOW = NodeId.of(3);

    private final FastestQuorum quorum = new FastestQuorum();

    @BeforeEach
    void confirmARound() {
        List<NodeId> peers = List.of(FAST, SLOW);
        quorum.beginRound(1, peers, 0);
        quorum.onConfirmed(1, peers, FAST::equals);
        assertThat(quorum.beginRound(2, peers, 0)).containsExactly(FAST);
    }

    @Test
    void aRemovedPeerIsNotAsked() {
        List<NodeId> peers = List.of(SLOW, NodeId.of(4));
        assertThat(quorum.beginRound(3, peers, 0)).isEqualTo(peers);
    }

    @Test
    void aRoundToTheOnlyPeerIsNotRepeated() {
        quorum.beginRound(3, List.of(FAST), 0);
        assertThat(quorum.isRepeatDue(1)).isFalse();
    }
}
