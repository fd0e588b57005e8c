package io.quorate.runtime.digest;

import io.quorate.api.Bytes;
import io.quorate.api.Decision;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/** Records the latest {@link RejectedPositions} of a typed state machine. Thread-safe. */
final class Rejections {

    /** The first byte of the result of a command that {@code execute} has rejected. */
    private static final byte REJECTED = 1;

    private static final int WORDS_MAX = 768;

    /** These stay after a comparison, for a replica that returns and replays its log. */
    private static final int WORDS_MIN = 32;

    private final TreeMap<Long, Long> words = new TreeMap<>();
    private long since;
    private volatile long newest;

    Rejections(long position) {
        this.since = position;
    }

    /** Records the results of a batch, and returns whether a command was rejected. */
    boolean record(List<Decision> decisions, List<Bytes> results) {
        boolean isAny = false;
        for (int i = 0; i < results.size(); i++) {
            Bytes result = results.get(i);
            if (!result.isEmpty() && result.get(0) == REJECTED) {
                add(decisions.get(i).position());
                isAny = true;
            }
        }
        return isAny;
    }

    private synchronized void add(long position) {
        words.merge(position / Long.SIZE, 1L << (position % Long.SIZE), (a, b) -> a | b);
        newest = position;
        if (words.size() > WORDS_MAX) {
            dropOldest();
        }
    }

    private void dropOldest() {
        Map.Entry<Long, Long> oldest = Objects.requireNonNull(words.pollFirstEntry());
        since = (oldest.getKey() + 1) * Long.SIZE - 1 - Long.numberOfLeadingZeros(oldest.getValue());
    }

    /** The position of the newest rejection; 0 if there was none. */
    long newest() {
        return newest;
    }

    /** Begins again, because a snapshot has replaced the state. */
    synchronized void restartAt(long position) {
        words.clear();
        since = position;
    }

    /** Frees most of what is known up to a position at which the replicas were compared. */
    synchronized void release(long compared) {
        while (words.size() > WORDS_MIN && words.firstKey() < compared / Long.SIZE) {
            dropOldest();
        }
    }

    synchronized RejectedPositions upTo(long position) {
        return new RejectedPositions(since, words).within(since, position);
    }
}
