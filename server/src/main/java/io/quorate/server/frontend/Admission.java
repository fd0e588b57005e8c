package io.quorate.server.frontend;

import io.quorate.kv.protocol.KvAdmission;
import io.quorate.kv.protocol.KvCaller;
import io.quorate.kv.protocol.KvMethod;
import io.quorate.kv.protocol.KvService;
import io.quorate.server.access.Gate;
import java.util.Optional;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.BooleanSupplier;

/**
 * Counts the calls of one front end, and gives each its path, behind the access check.
 *
 * @param forwards whether this node forwards the calls of clients, instead of redirecting them
 */
record Admission(
        Gate gate,
        CallPaths.CallPath path,
        Optional<KvService> administration,
        boolean forwards,
        LongAdder calls)
        implements KvAdmission {

    @Override
    public KvService servedTo(KvCaller caller, KvMethod<?, ?> method) {
        return servedTo(caller, method, () -> false);
    }

    @Override
    public KvService servedTo(KvCaller caller, KvMethod<?, ?> method, BooleanSupplier hasGivenUp) {
        calls.increment();
        // A call is forwarded at most once.
        KvService service =
                forwards && !caller.forwarded()
                        ? path.forwardingFor().apply(caller, hasGivenUp)
                        : path.local();
        return gate.before(service, administration).servedTo(caller, method);
    }
}
