package io.quorate.testkit.search;

/**
 * An event that can happen at a node.
 *
 * @param kind the kind of event
 * @param number the number of the arriving packet, the number of the proposed command or the read, or the count of
 *     synced batches
 * @param slow whether the node continues before its disk has synced the writes of this event
 */
record Action(Kind kind, int number, boolean slow) {

    enum Kind {
        DELIVERY(0),
        ELECTION(1),
        PULSE(2),
        PROPOSAL(3),
        SYNC(4),
        CRASH(5),
        READ(6);

        private final int code;

        Kind(int code) {
            this.code = code;
        }
    }

    private static final int KIND_BITS = 3;
    private static final Kind[] KINDS = Kind.values();

    /** The event as one number; simpler events have smaller numbers. */
    int code() {
        return (number << 1 | (slow ? 1 : 0)) << KIND_BITS | kind.code;
    }

    static Action of(int code) {
        int rest = code >>> KIND_BITS;
        return new Action(KINDS[code & ((1 << KIND_BITS) - 1)], rest >>> 1, (rest & 1) == 1);
    }
}
