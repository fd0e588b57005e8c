package io.quorate.runtime.digest;

import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The positions at which a replica's state machine has rejected a command, as a sparse bit set. Why it did is left out,
 * since messages may differ between nodes.
 *
 * @param since only the positions above this one are known
 * @param words for each position divided by 64, a bit for each remainder; none is 0
 */
record RejectedPositions(long since, SortedMap<Long, Long> words) {

    /** Those of a state machine whose results do not show rejections. */
    static final RejectedPositions UNKNOWN = new RejectedPositions(Long.MAX_VALUE, Collections.emptySortedMap());

    /** Only the positions above {@code after}, up to {@code last}. */
    RejectedPositions within(long after, long last) {
        SortedMap<Long, Long> kept = new TreeMap<>();
        words.forEach((index, word) -> {
            long bits = word & bitsUpTo(index, last) & ~bitsUpTo(index, after);
            if (bits != 0) {
                kept.put(index, bits);
            }
        });
        return new RejectedPositions(Math.max(since, after), kept);
    }

    /** The bits of a word that stand for positions up to {@code position}. */
    private static long bitsUpTo(long index, long position) {
        long last = position - index * Long.SIZE;
        return last < 0 ? 0 : -1L >>> (Long.SIZE - 1 - Math.min(last, Long.SIZE - 1));
    }

    /** How these differ from {@code others}, which are not equal to them, as a clause. */
    String differenceFrom(RejectedPositions others) {
        SortedMap<Long, Long> differing = new TreeMap<>(words);
        others.words.forEach((index, word) -> differing.merge(index, word, (a, b) -> a ^ b));
        differing.values().removeIf(word -> word == 0);
        long index = differing.firstKey();
        long bit = Long.lowestOneBit(differing.getOrDefault(index, 0L));
        boolean isOwn = (words.getOrDefault(index, 0L) & bit) != 0;
        return "it has %s the command at position %d, which the majority has %s"
                .formatted(
                        isOwn ? "rejected" : "accepted",
                        index * Long.SIZE + Long.numberOfTrailingZeros(bit),
                        isOwn ? "accepted" : "rejected");
    }
}
