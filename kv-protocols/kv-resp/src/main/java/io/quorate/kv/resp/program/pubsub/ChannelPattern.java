package io.quorate.kv.resp.program.pubsub;

import io.quorate.api.Bytes;
import io.quorate.kv.resp.program.wire.Glob;
import io.quorate.kv.resp.program.wire.RespError;

/**
 * Matches channels against glob patterns. The work is bounded, since a match can take time proportional to the product
 * of both lengths, and other clients wait for it.
 */
public final class ChannelPattern {

    private static final long STEPS_MIN = 1 << 16;
    private static final long STEPS_OF_BYTE = 16;

    /** The result of a match. */
    public enum Outcome {
        MATCH,
        MISMATCH,
        TOO_COSTLY
    }

    private long steps;
    private long stepsMax;

    public static Outcome match(Bytes pattern, Bytes channel) {
        return new ChannelPattern().attempt(pattern, channel);
    }

    /** As {@link #match}, but throws a {@link RespError} if that is too costly. */
    public static boolean matches(Bytes pattern, Bytes channel) {
        return new ChannelPattern().test(pattern, channel);
    }

    /** The work of all matches of this instance. */
    long steps() {
        return steps;
    }

    Outcome attempt(Bytes pattern, Bytes channel) {
        try {
            return test(pattern, channel) ? Outcome.MATCH : Outcome.MISMATCH;
        } catch (RespError e) {
            return Outcome.TOO_COSTLY;
        }
    }

    private boolean test(Bytes pattern, Bytes channel) {
        stepsMax = steps + STEPS_MIN + STEPS_OF_BYTE * (pattern.size() + channel.size());
        return new Glob(pattern, this::spend).matches(channel);
    }

    private void spend(long more) {
        steps += more;
        if (steps > stepsMax) {
            throw new RespError("ERR the pattern takes too long to match; use a shorter one");
        }
    }
}
