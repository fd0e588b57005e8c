package io.quorate.kv.etcd.service;

import io.quorate.kv.etcd.program.KeySpan;
import io.quorate.kv.protocol.access.Grants;
import io.quorate.kv.protocol.access.Refusal;
import java.util.Optional;

/**
 * A right that a caller lacks.
 *
 * @param object the keys in words; empty if the method itself is denied
 */
record Lack(Refusal.Reason reason, String object) {

    static Optional<Lack> ofMethodUnless(boolean isAllowed) {
        return isAllowed ? Optional.empty() : Optional.of(new Lack(Refusal.Reason.COMMAND, ""));
    }

    static Lack of(String verb, KeySpan span) {
        return new Lack(Refusal.Reason.KEY, verb + " " + Grants.describe(span.key(), span.bound()));
    }
}
