package io.quorate.paxos.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Member;
import io.quorate.api.NodeId;
import java.util.List;
import org.junit.jupiter.api.Test;

class PeersTest {
    /** Otherwise a leader that lacks a slot would wait for ever to learn it from that peer. */
    @Test
    void aPeerThatHasRestartedNoLongerCountsAsKnowingItsFormerSlots() {
        NodeId peer = NodeId.of(2);
        Peers peers = new Peers(NodeId.of(1), 1);
        peers.add(List.of(Member.voter(peer, "two")), 0);
        peers.onAccepted(peer, new PaxosMessage.Accepted(1, 1, List.of(), 112, 0, true, 0), false, 1);
        assertThat(peers.isKnown(112, 1, 10)).isTrue();

        peers.onAccepted(peer, new PaxosMessage.Accepted(1, 2, List.of(), 111, 0, true, 0), false, 2);

        assertThat(peers.isKnown(112, 2, 10)).isFalse();
    }
}
