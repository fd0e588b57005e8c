package io.quorate.server.frontend;

import com.google.protobuf.Message;
import io.quorate.kv.protocol.KvAdmission;
import io.quorate.kv.protocol.KvCaller;
import io.quorate.kv.protocol.KvMethod;
import io.quorate.kv.protocol.KvService;
import io.quorate.kv.protocol.KvSink;
import io.quorate.kv.protocol.KvStream;
import io.quorate.kv.v1.WriteRequest;
import io.quorate.server.access.Gate;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.BooleanSupplier;

/**
 * Counts and meters the calls of one front end, and gives each its path, behind the access check. Dry runs are not
 * counted.
 *
 * @param forwards whether this node forwards the calls of clients, instead of redirecting them
 */
record CallAdmission(
        String protocol,
        Gate gate,
        CallPaths.CallPath path,
        Optional<KvService> administration,
        boolean forwards,
        LongAdder calls,
        NativeMetering metering)
        implements KvAdmission {

    @Override
    public KvService servedTo(KvCaller caller, KvMethod<?, ?> method) {
        return servedTo(caller, method, () -> false);
    }

    @Override
    public KvService servedTo(KvCaller caller, KvMethod<?, ?> method, BooleanSupplier hasGivenUp) {
        if (method != KvMethod.WRITE) {
            return counted(caller, method, hasGivenUp);
        }
        return new KvService() {
            @Override
            public <Q extends Message, A extends Message> CompletionStage<A> call(KvMethod<Q, A> write, Q request) {
                KvService service = request instanceof WriteRequest given && given.hasDryRun()
                        ? gate.before(protocol, path.dryRuns(), administration).servedTo(caller, method)
                        : counted(caller, method, hasGivenUp);
                return service.call(write, request);
            }

            @Override
            public <Q extends Message, A extends Message> KvStream open(
                    KvMethod<Q, A> write, Q request, KvSink<A> sink) {
                return counted(caller, method, hasGivenUp).open(write, request, sink);
            }
        };
    }

    private KvService counted(KvCaller caller, KvMethod<?, ?> method, BooleanSupplier hasGivenUp) {
        calls.increment();
        // A call is forwarded at most once.
        boolean mayForward = forwards && !caller.forwarded();
        KvService service = mayForward ? path.forwardingFor().apply(caller, hasGivenUp) : path.redirecting();
        return metering.ofCaller(
                protocol,
                caller,
                method,
                mayForward,
                gate.before(protocol, service, administration).servedTo(caller, method));
    }
}
