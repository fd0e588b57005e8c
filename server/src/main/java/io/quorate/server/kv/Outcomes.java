package io.quorate.server.kv;

import io.quorate.api.ConsensusError;
import io.quorate.api.ConsensusException;
import io.quorate.kv.KvError;
import io.quorate.kv.KvException;
import io.quorate.kv.KvOutcome;
import io.quorate.kv.state.RestoredState;
import java.util.Optional;

/** Converts the outcome of an applied command to its result, or throws if the command was rejected. */
final class Outcomes {

    private Outcomes() {}

    /**
     * Returns the outcome of a command in a session. If the command was rejected and the session has recorded that as
     * its outcome, throws the error instead. A rejection by the session itself (expired, or a wrong sequence number) is
     * returned.
     */
    static KvOutcome inSession(KvOutcome outcome) {
        requireResumed(outcome);
        if (outcome instanceof KvOutcome.Rejected rejected
                && !(rejected.error() instanceof KvError.SessionExpired)
                && !(rejected.error() instanceof KvError.BadSequence)) {
            throw new KvException(rejected.error(), true);
        }
        return outcome;
    }

    static Long version(KvOutcome outcome) {
        return outcome instanceof KvOutcome.Done done
                ? done.version()
                : reply(outcome).version();
    }

    static KvOutcome.Replied reply(KvOutcome outcome) {
        if (outcome instanceof KvOutcome.Replied replied) {
            return replied;
        }
        requireResumed(outcome);
        throw new KvException(
                outcome instanceof KvOutcome.Rejected rejected
                        ? rejected.error()
                        : new KvError.Invalid("the session has used this sequence number for another command"));
    }

    private static void requireResumed(KvOutcome outcome) {
        if (outcome instanceof KvOutcome.Rejected rejected && rejected.error().equals(RestoredState.SUSPENDED)) {
            throw notResumed();
        }
    }

    /**
     * The refusal of a call by a {@link RestoredState} that is still suspended. That ends just after the first
     * election, so clients are told to retry as they do during it.
     */
    static ConsensusException notResumed() {
        return new ConsensusError.NotLeader(Optional.empty()).asException();
    }
}
