package io.quorate.server.kv;

import io.quorate.kv.KvError;
import io.quorate.kv.KvException;
import io.quorate.kv.KvOutcome;

/** Turns the outcomes of commands into results, or into the exceptions of rejected ones. */
final class Outcomes {

    private Outcomes() {}

    static Long version(KvOutcome outcome) {
        return outcome instanceof KvOutcome.Done done ? done.version() : reply(outcome).version();
    }

    static KvOutcome.Replied reply(KvOutcome outcome) {
        if (outcome instanceof KvOutcome.Replied replied) {
            return replied;
        }
        throw new KvException(
                outcome instanceof KvOutcome.Rejected rejected
                        ? rejected.error()
                        : new KvError.Invalid(
                                "the session has used this sequence number for another command"));
    }
}
