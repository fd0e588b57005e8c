package io.quorate.kv.resp.program.data;

/** The indexes from {@code first} to {@code last}, both included. */
public record Span(long first, long last) {

    /** Clamps a client's range to a length. Negative indexes count from the end. */
    public static Span within(long length, long start, long end) {
        return new Span(
                start < 0 ? Math.max(0, length + start) : start,
                Math.min(length - 1, end < 0 ? Math.max(0, length + end) : end));
    }

    /**
     * Whether a range of negative indexes ends before it starts. Check this before clamping, which could move both ends
     * to 0.
     */
    public static boolean isReversed(long start, long end) {
        return start < 0 && end < start;
    }

    public boolean isEmpty() {
        return first > last;
    }
}
