package io.quorate.api;

import java.time.Duration;

/**
 * The resource limits and the failure timeout that all groups of a {@link ReplicaNode} share.
 *
 * @param requestBytesMax the memory for pending commands and unprocessed messages. A group's queue may grow only while
 *     it is smaller than the memory that is still free, so busy groups get equal parts
 * @param logBytesMax the total size of all groups' log records above which the groups with the most records take
 *     snapshots. Each command counts as at least 256 bytes, to account for the memory that indexes it
 * @param applyThreads the threads that run state machines. A state machine that blocks holds one of them
 * @param silenceTimeout the time without a heartbeat after which another node counts as down. The sleeping (idle)
 *     groups that the silent node leads then elect new leaders
 */
public record NodeLimits(long requestBytesMax, long logBytesMax, int applyThreads, Duration silenceTimeout) {
    private static final long HEAP_BYTES = Runtime.getRuntime().maxMemory();

    /**
     * The default limits. Requests get a quarter of the heap, from 32 to 256 MiB, and the log may be as large as the
     * heap, up to 1 GiB. There are 12 apply threads, and the silence timeout is 1 s.
     */
    public static final NodeLimits DEFAULT = new NodeLimits(
            Math.max(32L << 20, Math.min(256L << 20, HEAP_BYTES / 4)),
            Math.min(1L << 30, HEAP_BYTES),
            12,
            Duration.ofSeconds(1));

    public NodeLimits {
        if (requestBytesMax < 1 || logBytesMax < 1 || applyThreads < 1) {
            throw new IllegalArgumentException(
                    "limits must be positive: " + requestBytesMax + ", " + logBytesMax + ", " + applyThreads);
        }
        if (silenceTimeout.compareTo(Duration.ofMillis(50)) < 0
                || silenceTimeout.compareTo(Duration.ofMinutes(10)) > 0) {
            throw new IllegalArgumentException("silenceTimeout must be from 50 ms to 10 minutes: " + silenceTimeout);
        }
    }

    /** A copy with another budget for requests. */
    public NodeLimits withRequestBytes(long bytes) {
        return new NodeLimits(bytes, logBytesMax, applyThreads, silenceTimeout);
    }

    /** A copy with another budget for the log. */
    public NodeLimits withLogBytes(long bytes) {
        return new NodeLimits(requestBytesMax, bytes, applyThreads, silenceTimeout);
    }

    /** A copy with another number of threads for state machines. */
    public NodeLimits withApplyThreads(int threads) {
        return new NodeLimits(requestBytesMax, logBytesMax, threads, silenceTimeout);
    }

    /** A copy with another silence timeout. */
    public NodeLimits withSilenceTimeout(Duration timeout) {
        return new NodeLimits(requestBytesMax, logBytesMax, applyThreads, timeout);
    }
}
