package io.quorate.paxos.core;

import java.util.List;

/**
 * A value in a slot, with the ballot it was proposed in. There is one value at most for a slot and
 * a ballot.
 *
 * @param era the version of the configuration that, according to its leader, governs the slot
 */
public record Item(long slot, long ballot, long era, Value value) {

    /** The count and the range of the slots, for messages. */
    static String slots(List<Item> items) {
        return items.isEmpty()
                ? "no slots"
                : items.size()
                        + " slots "
                        + items.get(0).slot()
                        + " to "
                        + items.get(items.size() - 1).slot();
    }
}
