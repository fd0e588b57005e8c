package io.quorate.raft.core;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** A replica that joins a group again replays memberships in which it was the only voter. */
class RaftJoiningTest {
    @Test
    void anOldMembershipDoesNotMakeItLead() {
        TestNode node = TestNode.of(1);
        node.core.joinedAt(5);
        assertThat(node.tick(100).durable().tick(100).role()).isEqualTo("follower");

        node.core.joinedAt(0);
        assertThat(node.tick(100).durable().role()).isEqualTo("leader");
    }
}
