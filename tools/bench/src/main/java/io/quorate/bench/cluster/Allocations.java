package io.quorate.bench.cluster;

import com.sun.management.ThreadMXBean;
import io.quorate.bench.load.Cost;
import io.quorate.bench.load.Work;
import java.lang.management.ManagementFactory;
import java.util.HashMap;
import java.util.Map;
import java.util.function.LongPredicate;

/** Reads the bytes that the threads of this JVM have allocated. */
public final class Allocations {

    /** The JVM counts by thread, and forgets one that has ended. This keeps its last count. */
    private final Map<Long, Long> byThread = new HashMap<>();

    public Work ofAllThreads() {
        return read(thread -> true);
    }

    /** Leaves out the calling thread, for one that only measures. */
    Work ofOtherThreads() {
        long own = Thread.currentThread().threadId();
        return read(thread -> thread != own);
    }

    private Work read(LongPredicate isCounted) {
        if (!(ManagementFactory.getThreadMXBean() instanceof ThreadMXBean threads)
                || !threads.isThreadAllocatedMemorySupported()
                || !threads.isThreadAllocatedMemoryEnabled()) {
            return Work.UNKNOWN;
        }
        long[] ids = threads.getAllThreadIds();
        long[] bytes = threads.getThreadAllocatedBytes(ids);
        for (int i = 0; i < ids.length; i++) {
            if (bytes[i] >= 0 && isCounted.test(ids[i])) {
                byThread.put(ids[i], bytes[i]);
            }
        }
        return Work.of(Cost.ALLOCATED_BYTES, byThread.values().stream().reduce(0L, Long::sum));
    }
}
