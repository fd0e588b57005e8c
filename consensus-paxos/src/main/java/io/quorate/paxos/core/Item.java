package io.quorate.paxos.core;

import java.util.List;

/**
 * A value in a slot, with the ballot it was proposed in. A slot and a ballot together identify at most one value.
 *
 * @param era the version of the configuration that governs the slot, according to the leader that proposed the value
 */
public record Item(long slot, long ballot, long era, Value value) {

    /** Formats the count and the range of the items' slots, for {@code toString}. */
    static String slots(List<Item> items) {
        return items.isEmpty()
                ? "no slots"
                : items.size()
                        + " slots "
                        + items.get(0).slot()
                        + " to "
                        + items.get(items.size() - 1).slot();
    }

    /** The size of the items' values. */
    static long bytes(List<Item> items) {
        long bytes = 0;
        for (Item item : items) {
            bytes += item.value().size();
        }
        return bytes;
    }
}
