package io.quorate.paxos.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.NodeId;
import org.junit.jupiter.api.Test;

/** Several requests may be open after a snapshot, without its origin dropping a hole. */
class RecentRequestsTest {
    private static final NodeId PEER = NodeId.of(2);

    @Test
    void slotsAreNeededUntilTheirRequestIsTwoWindowsAgo() {
        RecentRequests recent = new RecentRequests();
        for (long first = 1; first <= 2 * LearnWindow.REQUESTS_MAX; first++) {
            assertThat(recent.add(PEER, first)).isEqualTo(1);
        }

        assertThat(recent.add(PEER, 100)).isEqualTo(2);
        assertThat(recent.add(NodeId.of(3), 100)).isEqualTo(100);
    }
}
