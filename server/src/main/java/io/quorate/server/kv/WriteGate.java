package io.quorate.server.kv;

import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/** Holds back the commands that may set a deadline, while this node must not stamp them. */
public interface WriteGate {

    /**
     * Calls {@code proposal} at once or later, and returns its result. If the result fails without that call, the
     * command had no effect.
     */
    <T> CompletionStage<T> pass(Supplier<CompletionStage<T>> proposal);
}
