package io.quorate.server.frontend;

import com.google.protobuf.Message;
import io.quorate.kv.protocol.KvCaller;
import io.quorate.kv.protocol.KvMethod;
import io.quorate.kv.protocol.KvService;
import io.quorate.kv.protocol.KvSink;
import io.quorate.kv.protocol.KvStream;
import io.quorate.kv.protocol.access.Requester;
import io.quorate.server.access.Gate;
import io.quorate.server.group.KvGroup;
import io.quorate.server.meter.MeteredCalls;
import io.quorate.server.meter.Meters;
import jakarta.inject.Singleton;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/** Decides which calls of the native protocol are requests of clients, and meters those. */
@Singleton
final class NativeMetering {

    /** What nodes ask each other, and what looks at the meters. */
    private static final Set<KvMethod<?, ?>> UNMETERED =
            Set.of(KvMethod.STATUS, KvMethod.DIGESTS, KvMethod.STATE, KvMethod.TOP);

    private final Meters meters;
    private final Gate gate;
    private final KvGroup group;
    private final Supplier<MeteredCalls.Routing> forwarding = this::forwardingRoute;

    NativeMetering(Meters meters, Gate gate, KvGroup group) {
        this.meters = meters;
        this.gate = gate;
        this.group = group;
    }

    /**
     * Meters a call that has arrived at a port. A node reads and writes there only if it runs
     * 0.3.0, and forwards for a client; it then leaves the counting to this node.
     */
    KvService ofCaller(
            String protocol,
            KvCaller caller,
            KvMethod<?, ?> method,
            boolean forwards,
            KvService service) {
        // The meters would show the keys of another namespace to the users of this one.
        if (UNMETERED.contains(method) || gate.isOfAnotherNamespace(caller)) {
            return service;
        }
        return new MeteredCalls(
                service,
                meters.ofNative(),
                () -> Requester.of(caller, gate.access().identify(caller), protocol),
                forwards ? forwarding : () -> MeteredCalls.Routing.REDIRECTS);
    }

    /**
     * Meters the calls of a front end, unless it meters its clients' requests itself. It may ask
     * for its meter after it has got this service.
     */
    KvService ofFrontEnd(String protocol, KvService service) {
        Requester unknown = new Requester("", "", protocol, "");
        KvService metered = new MeteredCalls(service, meters.ofNative(), () -> unknown, forwarding);
        return new KvService() {
            @Override
            public <Q extends Message, A extends Message> CompletionStage<A> call(
                    KvMethod<Q, A> method, Q request) {
                return (meters.has(protocol) || UNMETERED.contains(method) ? service : metered)
                        .call(method, request);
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

    private MeteredCalls.Routing forwardingRoute() {
        boolean isOld =
                group.database()
                        .redirectsTo()
                        .filter(leader -> !group.peerForwarding().reaches(leader.id()))
                        .isPresent();
        return isOld ? MeteredCalls.Routing.FORWARDS_TO_OLD_LEADER : MeteredCalls.Routing.FORWARDS;
    }
}
