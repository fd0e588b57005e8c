package io.quorate.kv.program;

import com.sun.management.ThreadMXBean;
import java.lang.management.ManagementFactory;

/** What the calling thread has allocated, garbage included, and its processor time. */
public record Cost(long bytes, long nanos) {

    private static final ThreadMXBean THREADS = (ThreadMXBean) ManagementFactory.getThreadMXBean();

    static Cost of(Runnable action) {
        long bytes = THREADS.getCurrentThreadAllocatedBytes();
        long nanos = THREADS.getCurrentThreadCpuTime();
        action.run();
        return new Cost(THREADS.getCurrentThreadAllocatedBytes() - bytes, THREADS.getCurrentThreadCpuTime() - nanos);
    }

    /** Runs an action within a cap. It gets a second try, since the first may load classes. */
    public static void requireAllocationBelow(long bytesMax, Runnable action) {
        for (int tries = 1; of(action).bytes >= bytesMax; tries++) {
            if (tries == 2) {
                throw new AssertionError("it allocates more than " + bytesMax + " bytes");
            }
        }
    }
}
