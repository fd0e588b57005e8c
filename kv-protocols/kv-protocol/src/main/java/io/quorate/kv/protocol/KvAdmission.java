package io.quorate.kv.protocol;

import java.util.Optional;
import java.util.function.BooleanSupplier;

/** Authorizes calls. A front end consults it for every call, before the call has any effect. */
@FunctionalInterface
public interface KvAdmission {

    /**
     * Returns the service for one call: the node's real service if {@code caller} may call {@code method}, and
     * otherwise one that refuses the call. Never blocks.
     */
    KvService servedTo(KvCaller caller, KvMethod<?, ?> method);

    /**
     * Like {@link #servedTo(KvCaller, KvMethod)}, for a protocol that notices when a caller cancels or disconnects. The
     * service drops a write that still waits at this node by then.
     *
     * @param hasGivenUp called on any thread
     */
    default KvService servedTo(KvCaller caller, KvMethod<?, ?> method, BooleanSupplier hasGivenUp) {
        return servedTo(caller, method);
    }

    /**
     * The budget of the caller's namespace, which its connection and its calls count for; empty if there is only that
     * of the node. Internal.
     *
     * @hidden
     */
    default Optional<ClientBudget> budgetOf(KvCaller caller) {
        return Optional.empty();
    }
}
