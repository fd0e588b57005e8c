package io.quorate.kv.resp.subscriber;

import io.quorate.api.Bytes;
import io.quorate.kv.resp.program.wire.Glob;
import io.quorate.kv.resp.program.wire.RespError;

/**
 * Matches channels against glob patterns on an event loop. The work is bounded, since a match can
 * take time proportional to the product of both lengths, and all clients of the loop wait for it.
 */
final class ChannelPattern {

    private static final long STEPS_MIN = 1 << 16;
    private static final long STEPS_OF_BYTE = 16;

    enum Outcome {
        MATCH,
        MISMATCH,
        TOO_COSTLY
    }

    private long stepsLeft;

    private ChannelPattern(long steps) {
        this.stepsLeft = steps;
    }

    static Outcome match(Bytes pattern, Bytes channel) {
        try {
            return matches(pattern, channel) ? Outcome.MATCH : Outcome.MISMATCH;
        } catch (RespError e) {
            return Outcome.TOO_COSTLY;
        }
    }

    /** As {@link #match}, but throws a {@link RespError} if that is too costly. */
    static boolean matches(Bytes pattern, Bytes channel) {
        ChannelPattern work =
                new ChannelPattern(STEPS_MIN + STEPS_OF_BYTE * (pattern.size() + channel.size()));
        return new Glob(pattern, work::spend).matches(channel);
    }

    private void spend(long steps) {
        stepsLeft -= steps;
        if (stepsLeft < 0) {
            throw new RespError("ERR the pattern takes too long to match; use a shorter one");
        }
    }
}
