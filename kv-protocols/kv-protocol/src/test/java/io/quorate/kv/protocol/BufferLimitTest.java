package io.quorate.kv.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class BufferLimitTest {
    private static final int MIB = 1 << 20;

    private final AtomicLong clock = new AtomicLong();
    private final BufferLimit limit = new BufferLimit(4 * MIB, clock::get);
    private final List<String> evicted = new ArrayList<>();

    private BufferLimit.Share share(String name) {
        return limit.open(() -> evicted.add(name));
    }

    @Test
    void smallSharesGetRoomThatLargeOnesCannotTake() {
        assertThat(share("large").tryAdd(3 * MIB)).isTrue();
        assertThat(share("second").tryAdd(2 * MIB)).isFalse();
        assertThat(limit.heldBytes()).isEqualTo(3 * MIB);
        assertThat(limit.refused()).isOne();

        long small = IntStream.range(0, 1_000)
                .filter(i -> share("small").tryAdd(16 << 10))
                .count();
        assertThat(small).isEqualTo(3 * 64 - 1);
    }

    @Test
    void aClosedShareHoldsNothingWhateverComesLater() {
        BufferLimit.Share share = share("gone");
        share.add(MIB + 1);
        share.close();
        share.add(-MIB);
        assertThat(share.tryAdd(9 * MIB)).isTrue();
        assertThat(limit.heldBytes()).isZero();
    }

    @Test
    void concurrentChangesAddUp() {
        BufferLimit.Share share = share("busy");
        IntStream.range(0, 100_000).parallel().forEach(i -> {
            share.add(i % 9_000);
            share.add(-(i % 9_000));
        });
        assertThat(limit.heldBytes()).isZero();
    }

    @Test
    void onlyStalledSharesAreEvictedAndOnlyIfMemoryIsShort() {
        BufferLimit.Share reading = share("reading");
        reading.add(MIB);
        share("stalled").add(MIB);
        clock.addAndGet(BufferLimit.STALL.toNanos() + 1);
        limit.evictStalled();
        assertThat(evicted).isEmpty();

        reading.add(-MIB / 2);
        share("new").add(MIB);
        limit.evictStalled();
        assertThat(evicted).containsExactly("stalled");
    }
}
