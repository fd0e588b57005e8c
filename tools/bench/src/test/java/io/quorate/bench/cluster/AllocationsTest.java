package io.quorate.bench.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.bench.load.Cost;
import io.quorate.bench.load.Work;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.Test;

class AllocationsTest {

    private static final int BYTES = 8 << 20;

    private static long bytes(Work work) {
        return work.counts().getOrDefault(Cost.ALLOCATED_BYTES, -1L);
    }

    @Test
    void threadIsCountedAndKeepsItsCountWhenItEnds() throws Exception {
        Allocations allocations = new Allocations();
        ExecutorService other = Executors.newSingleThreadExecutor();
        Thread thread = other.submit(Thread::currentThread).get();
        long before = bytes(allocations.ofOtherThreads());

        assertThat(other.submit(() -> new byte[BYTES]).get().length).isEqualTo(BYTES);
        long after = bytes(allocations.ofOtherThreads());
        other.shutdown();
        thread.join();

        assertThat(after - before).isGreaterThanOrEqualTo(BYTES);
        assertThat(bytes(allocations.ofOtherThreads())).isGreaterThanOrEqualTo(after);
    }
}
