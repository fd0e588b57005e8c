package io.quorate.simulation.server;

import io.quorate.api.Bytes;
import io.quorate.kv.protocol.KvFailure;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;

/**
 * The calls of a world's clients, which have no sessions. None may run twice, one that was acknowledged has run, and
 * one that was refused never does.
 */
final class NumberedCalls {
    private final Set<Bytes> executed = new HashSet<>();
    private final Set<Bytes> refused = new HashSet<>();
    private long last;

    /** The argument of a new call. */
    Bytes next() {
        return Bytes.utf8("call " + ++last);
    }

    /** Records that a call has run, and returns the rule that this breaks, if any. */
    Optional<String> executed(Bytes call) {
        return executed.add(call) ? checkRefusal(call) : Optional.of(call.toUtf8() + " has run twice");
    }

    /** Records a client's answer, and returns the rule that it breaks, if any. */
    Optional<String> answered(Bytes call, Throwable failure) {
        if (failure == null) {
            return executed.contains(call)
                    ? Optional.empty()
                    : Optional.of(call.toUtf8() + " was acknowledged, but has not run");
        }
        if (!KvFailure.of(failure).detail().getOutcomeUnknown()) {
            refused.add(call);
        }
        return checkRefusal(call);
    }

    private Optional<String> checkRefusal(Bytes call) {
        return refused.contains(call) && executed.contains(call)
                ? Optional.of(call.toUtf8() + " was refused, but has run")
                : Optional.empty();
    }
}
