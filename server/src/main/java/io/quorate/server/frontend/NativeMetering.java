package io.quorate.server.frontend;

import com.google.protobuf.Message;
import io.quorate.kv.protocol.KvCaller;
import io.quorate.kv.protocol.KvMethod;
import io.quorate.kv.protocol.KvService;
import io.quorate.kv.protocol.KvSink;
import io.quorate.kv.protocol.KvStream;
import io.quorate.kv.protocol.access.Requester;
import io.quorate.server.access.Gate;
import io.quorate.server.access.MethodRules;
import io.quorate.server.meter.MeteredCalls;
import io.quorate.server.meter.Meters;
import java.util.concurrent.CompletionStage;

/** Decides which calls of the native protocol are requests of clients, and meters those. */
public final class NativeMetering {

    private final Meters meters;
    private final Gate gate;

    public NativeMetering(Meters meters, Gate gate) {
        this.meters = meters;
        this.gate = gate;
    }

    private static boolean isUnmetered(KvMethod<?, ?> method) {
        return MethodRules.of(method).metering() == MethodRules.Metering.UNMETERED;
    }

    /** Meters a call that has arrived at a port. */
    KvService ofCaller(String protocol, KvCaller caller, KvMethod<?, ?> method, boolean forwards, KvService service) {
        // The meters would show the keys of another namespace to the users of this one.
        if (isUnmetered(method)
                || gate.isOfAnotherNamespace(caller)
                || gate.otherCluster(caller, method).isPresent()) {
            return service;
        }
        return new MeteredCalls(
                service,
                meters.ofNative(),
                () -> Requester.of(caller, gate.access().identify(caller), protocol),
                forwards);
    }

    /**
     * Meters the calls of a front end, unless it meters its clients' requests itself. It may ask for its meter after it
     * has got this service.
     */
    KvService ofFrontEnd(String protocol, KvService service) {
        Requester unknown = new Requester("", "", protocol, "");
        KvService metered = new MeteredCalls(service, meters.ofNative(), () -> unknown, true);
        return new KvService() {
            @Override
            public <Q extends Message, A extends Message> CompletionStage<A> call(KvMethod<Q, A> method, Q request) {
                return (meters.has(protocol) || isUnmetered(method) ? service : metered).call(method, request);
            }

            @Override
            public <Q extends Message, A extends Message> KvStream open(
                    KvMethod<Q, A> method, Q request, KvSink<A> sink) {
                return (meters.has(protocol) ? service : metered).open(method, request, sink);
            }
        };
    }

    Meters meters() {
        return meters;
    }
}
