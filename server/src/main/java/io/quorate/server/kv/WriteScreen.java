package io.quorate.server.kv;

import io.quorate.kv.KvCommand;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/** Decides which commands a leader proposes while it cannot take all. */
public interface WriteScreen {

    /**
     * Calls {@code proposal} at once or later, and returns its result. If the result fails without that call, the
     * command had no effect.
     *
     * @param bytes the size of the encoded command
     */
    <T> CompletionStage<T> pass(KvCommand command, int bytes, Supplier<CompletionStage<T>> proposal);
}
