package io.quorate.kv;

import io.quorate.api.Bytes;

/** The outcome of an operation. It depends on the store's state and the operation alone. */
public sealed interface KvOutcome {

    /**
     * The operation succeeded.
     *
     * @param version the operation's version
     */
    record Done(long version) implements KvOutcome {}

    /**
     * A program was run.
     *
     * @param version the call's version
     * @param reply what the program returned
     */
    record Replied(long version, Bytes reply) implements KvOutcome {}

    /**
     * The operation was rejected, and changed nothing.
     *
     * @param error the reason
     */
    record Rejected(KvError error) implements KvOutcome {}
}
