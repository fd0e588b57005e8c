package io.quorate.api.internal;

import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * The fastest answer that any transfer has lately had from each peer. It shows a transfer the queue that others had
 * built before it began. Thread-safe. Internal.
 *
 * @hidden
 */
public final class FastestAnswers {

    /** After this long, a peer may be reached over another path. */
    private static final long KEPT_NANOS = TimeUnit.MINUTES.toNanos(1);

    private record Answer(long tookNanos, long atNanos) {}

    private final Map<Integer, Answer> fastest = new HashMap<>();

    /** Records how long an answer has taken, and returns that time of the fastest one. */
    public synchronized long add(int peer, long tookNanos, long nowNanos) {
        Answer known = fastest.get(peer);
        if (known != null && known.tookNanos < tookNanos && nowNanos - known.atNanos < KEPT_NANOS) {
            return known.tookNanos;
        }
        fastest.put(peer, new Answer(tookNanos, nowNanos));
        return tookNanos;
    }

    /** Forgets the answers of a peer whose path has changed. */
    public synchronized void forget(int peer) {
        fastest.remove(peer);
    }
}
