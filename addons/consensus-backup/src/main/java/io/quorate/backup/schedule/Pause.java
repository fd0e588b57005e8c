package io.quorate.backup.schedule;

/** The time since something was last done. A step of the clock, in any direction, ends it. */
final class Pause {
    private long beginMillis = Long.MIN_VALUE / 2;

    void begin(long nowMillis) {
        beginMillis = nowMillis;
    }

    boolean isOver(long nowMillis, long lengthMillis) {
        return nowMillis < beginMillis || nowMillis - beginMillis >= lengthMillis;
    }
}
