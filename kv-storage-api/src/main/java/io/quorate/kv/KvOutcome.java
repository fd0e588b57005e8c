package io.quorate.kv;

import io.quorate.api.Bytes;

/** The outcome of an operation. It depends on the store's state and the operation alone. */
public sealed interface KvOutcome {

    /**
     * It was done.
     *
     * @param version the position of the operation in the order of all
     */
    record Done(long version) implements KvOutcome {}

    /**
     * A program was run.
     *
     * @param version the position of the call in the order of all
     * @param reply what the program returned
     */
    record Replied(long version, Bytes reply) implements KvOutcome {}

    /**
     * It changed nothing.
     *
     * @param error why
     */
    record Rejected(KvError error) implements KvOutcome {}
}
