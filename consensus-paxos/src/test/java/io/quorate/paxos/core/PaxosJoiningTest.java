package io.quorate.paxos.core;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** A replica that joins a group again replays memberships in which it was the only voter. */
class PaxosJoiningTest {
    @Test
    void anOldMembershipDoesNotMakeItLead() {
        Bench bench = Bench.of(1);
        bench.core.joinedAt(5);
        assertThat(bench.tick(25).sync().core.status().leading()).isFalse();

        bench.core.joinedAt(0);
        assertThat(bench.tick(200).sync().core.status().leading()).isTrue();
    }
}
