package io.quorate.runtime.host.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class PermitsTest {

    @Test
    void holdersThatWaitTakeTurnsAndAClosedOneIsSkipped() {
        Permits permits = new Permits(1);
        List<Permits.Holder> holders =
                Stream.generate(() -> permits.new Holder()).limit(4).toList();
        List<Integer> granted = new ArrayList<>();
        assertThat(holders.get(0).tryAcquire()).isTrue();
        for (int i : new int[] {1, 2, 3, 1}) {
            assertThat(holders.get(i).acquireOrQueue(() -> granted.add(i))).isFalse();
        }

        holders.get(2).close();
        holders.get(0).release();
        assertThat(holders.get(0).tryAcquire()).isFalse();
        holders.get(1).close();
        holders.get(3).release();

        assertThat(granted).containsExactly(1, 3);
        assertThat(holders.get(1).tryAcquire()).isFalse();
        assertThat(holders.get(0).tryAcquire()).isTrue();
    }
}
