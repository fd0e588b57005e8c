package io.quorate.kv.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class ConnectionLimitTest {
    private final ConnectionLimit limit = new ConnectionLimit(32);
    private final ConnectionLimit.Port one = limit.addPort(100);
    private final ConnectionLimit.Port other = limit.addPort(100);
    private final List<Integer> disconnected = new ArrayList<>();

    private List<ConnectionLimit.Permit> accept(ConnectionLimit.Port port, int count) {
        List<ConnectionLimit.Permit> permits = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            int number = i;
            port.accept(() -> disconnected.add(number)).ifPresent(permits::add);
        }
        return permits;
    }

    @Test
    void portsShareTheLimitAndEachKeepsAReserve() {
        List<ConnectionLimit.Permit> leaked = accept(one, 32);
        assertThat(one.admitted()).isEqualTo(30);
        assertThat(limit.isReached()).isTrue();
        assertThat(accept(other, 3)).map(ConnectionLimit.Permit::admit).containsExactly(true, true, false);

        leaked.get(0).release();
        leaked.get(0).release();
        assertThat(leaked.get(30).admit()).isTrue();
        assertThat(leaked.get(31).admit()).isFalse();
        assertThat(limit.refused()).isEqualTo(3);
    }

    @Test
    void newSurplusClosesTheOldestAndIsBoundedUntilThoseAreClosed() {
        accept(one, 30);
        List<ConnectionLimit.Permit> surplus = accept(one, 100);
        assertThat(surplus).hasSize(ConnectionLimit.SURPLUS_MAX);
        assertThat(disconnected).containsExactly(0, 1, 2, 3, 4, 5, 6, 7);
        surplus.get(0).release();
        assertThat(accept(one, 2)).hasSize(1);
    }

    @Test
    void privilegedConnectionsExceedTheLimitAndAreNotDisplaced() {
        accept(one, 30);
        List<ConnectionLimit.Permit> nodes = new ArrayList<>();
        for (int i = 0; i < ConnectionLimit.PRIVILEGED_MAX; i++) {
            nodes.add(one.accept(() -> disconnected.add(-1)).orElseThrow());
            assertThat(nodes.get(i).admitPrivileged()).isTrue();
        }
        ConnectionLimit.Permit late = accept(one, 100).get(20);

        assertThat(disconnected).doesNotContain(-1);
        assertThat(nodes.get(0).admit()).isFalse();
        assertThat(late.admitPrivileged()).isFalse();
        nodes.get(0).release();
        assertThat(late.admitPrivileged()).isTrue();
    }
}
