package io.quorate.server.route;

import io.quorate.kv.KvErrorCode;
import io.quorate.kv.protocol.ClientBudget;
import io.quorate.kv.protocol.KvAdmission;
import io.quorate.kv.protocol.KvCaller;
import io.quorate.kv.protocol.KvFailure;
import io.quorate.kv.protocol.KvMethod;
import io.quorate.kv.protocol.KvService;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/**
 * Puts all native calls at a namespace's own port into that namespace.
 *
 * @param exists false once the namespace is deleted; the port's connections may still be open
 * @param routed the admission of the shared port
 */
record OwnPortAdmission(String namespace, BooleanSupplier exists, KvAdmission routed) implements KvAdmission {
    private static final KvService OTHER_NAMESPACE = new RefusedCalls(KvFailure.answer(
            KvErrorCode.INVALID_OPERATION,
            "this port belongs to one namespace; name none, or use the node's shared port",
            false));

    private static final KvService DELETED = new RefusedCalls(KvFailure.answer(
            KvErrorCode.UNAVAILABLE, "the namespace of this port was deleted; see 'quorate namespace list'", false));

    @Override
    public KvService servedTo(KvCaller caller, KvMethod<?, ?> method) {
        return servedTo(caller, method, () -> false);
    }

    @Override
    public KvService servedTo(KvCaller caller, KvMethod<?, ?> method, BooleanSupplier hasGivenUp) {
        if (!exists.getAsBoolean()) {
            return DELETED;
        }
        return caller.namespace().orElse(namespace).equals(namespace)
                ? routed.servedTo(caller.inNamespace(namespace), method, hasGivenUp)
                : OTHER_NAMESPACE;
    }

    @Override
    public Optional<ClientBudget> budgetOf(KvCaller caller) {
        return routed.budgetOf(caller.inNamespace(namespace));
    }
}
