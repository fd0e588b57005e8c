package io.quorate.support.observe;

import io.quorate.api.Bytes;

/**
 * A call's context between processes, as W3C's Trace Context and Baggage define it. An absent header is empty.
 *
 * <p>Invariant: each header is printable ASCII of a limited length. Any other counts as absent.
 */
public record TraceHeaders(String traceparent, String tracestate, String baggage) {

    /** The most characters in one header. */
    public static final int LENGTH_MAX = 512;

    public static final TraceHeaders NONE = new TraceHeaders("", "", "");

    private static final int COUNT = 3;

    public TraceHeaders {
        traceparent = checked(traceparent);
        tracestate = checked(tracestate);
        baggage = checked(baggage);
    }

    private static String checked(String header) {
        if (header.length() > LENGTH_MAX) {
            return "";
        }
        for (int i = 0; i < header.length(); i++) {
            if (header.charAt(i) < ' ' || header.charAt(i) > '~') {
                return "";
            }
        }
        return header;
    }

    /** The form between replicas: a line for each header. */
    public Bytes encode() {
        return Bytes.utf8(traceparent + '\n' + tracestate + '\n' + baggage);
    }

    /** Reads what {@link #encode} has written, and ignores further lines. Any other bytes give {@link #NONE}. */
    public static TraceHeaders decode(Bytes encoded) {
        if (encoded.size() > 2 * COUNT * LENGTH_MAX) {
            return NONE;
        }
        String[] lines = encoded.toUtf8().split("\n", COUNT + 1);
        return lines.length < COUNT ? NONE : new TraceHeaders(lines[0], lines[1], lines[2]);
    }
}
