package io.quorate.kv.protocol.meter;

import java.util.HashMap;
import java.util.Map;

/**
 * Tallies the most frequent items of a stream in bounded memory. When it is full, it forgets the rarer half. So a tally
 * is never too high, and is exact while the items are few.
 */
final class BusiestItems<T> {

    private static final int ITEMS_MAX = 256;

    private final Map<T, Tally> tallies = new HashMap<>();

    void add(T item, Tally tally) {
        tallies.merge(item, tally, Tally::plus);
        if (tallies.size() > ITEMS_MAX) {
            long median = tallies.values().stream()
                    .mapToLong(Tally::requests)
                    .sorted()
                    .toArray()[ITEMS_MAX / 2];
            tallies.values().removeIf(each -> each.requests() < median);
            tallies.values().removeIf(each -> each.requests() == median && tallies.size() > ITEMS_MAX / 2);
        }
    }

    void addTo(Map<T, Tally> sums) {
        tallies.forEach((item, tally) -> sums.merge(item, tally, Tally::plus));
    }
}
