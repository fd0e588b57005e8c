package io.quorate.server.node;

import io.quorate.api.ConsensusEngine;
import io.quorate.api.Member;
import io.quorate.api.NodeId;
import io.quorate.kv.protocol.FrontEndContext;
import io.quorate.kv.protocol.KvAdmission;
import io.quorate.kv.protocol.KvFrontEnd;
import io.quorate.kv.protocol.KvFrontEndProvider;
import io.quorate.kv.protocol.KvNode;
import io.quorate.kv.protocol.KvSecurity;
import io.quorate.kv.protocol.KvService;
import io.quorate.kv.v1.FrontEndStatus;
import io.quorate.server.access.Gate;
import io.quorate.server.config.ClientProtocols;
import io.quorate.server.config.NodeConfig;
import io.quorate.server.digest.Replicas;
import io.quorate.server.kv.ForwardingService;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The front ends of a node: one for each protocol with an address in its config. All calls pass the
 * gate. If the node forwards, calls for the leader go on to it.
 */
final class FrontEnds implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(FrontEnds.class);

    /** The room for the parts of a request other than its command. */
    private static final int OVERHEAD_BYTES_MAX = 64 << 10;

    /** Creates the service for the clients of one protocol. */
    interface Services {

        /**
         * @param protocol the name of the protocol
         * @param clientAddress the address at which a member serves it; empty if it does not
         */
        KvService of(String protocol, Function<Member, String> clientAddress);
    }

    /** A front end, which may not know its address once it has closed. */
    private record Served(KvFrontEnd frontEnd, String address, LongAdder calls) {}

    private final NodeConfig config;
    private final Gate gate;
    private final Function<Member, String> clientAddress;
    private final Map<String, Served> byProtocol = new ConcurrentSkipListMap<>();

    private final List<ForwardingService> forwardings = new ArrayList<>();

    /**
     * @param clientAddress the address at which a member serves the main protocol; empty if unknown
     */
    FrontEnds(NodeConfig config, Gate gate, Function<Member, String> clientAddress) {
        this.config = config;
        this.gate = gate;
        this.clientAddress = clientAddress;
    }

    /**
     * Starts to serve clients.
     *
     * @param engine knows the leader; null for a node that runs alone
     * @param administration the service for operators, served over the main protocol alone
     */
    void start(
            @Nullable ConsensusEngine engine,
            Services services,
            Optional<KvService> administration) {
        serve(
                ClientProtocols.MAIN,
                config.clientAddress(),
                engine,
                clientAddress,
                services,
                administration);
        config.frontEnds()
                .forEach(
                        (protocol, addresses) ->
                                serve(
                                        protocol,
                                        addresses.listen(),
                                        engine,
                                        addresses::of,
                                        services,
                                        Optional.empty()));
    }

    private void serve(
            String protocol,
            String address,
            @Nullable ConsensusEngine engine,
            Function<Member, String> memberAddress,
            Services services,
            Optional<KvService> administration) {
        KvService service = services.of(protocol, memberAddress);
        Optional<ForwardingService> forwarding =
                Optional.ofNullable(engine).map(known -> forwarding(known, memberAddress, service));
        KvAdmission admission = admission(service, forwarding, administration);
        KvNode node =
                new ServedNode(
                        forwarding.isPresent() ? forwarding.get() : service,
                        gate,
                        config.kvLimits(),
                        new LongAdder());
        FrontEndContext context =
                new FrontEndContext(
                        address,
                        config.clients().tls(),
                        config.clients().certificates(),
                        config.kvLimits().commandBytesMax() + OVERHEAD_BYTES_MAX,
                        (caller, method) -> {
                            node.calls().increment();
                            return admission.servedTo(caller, method);
                        },
                        administration.isPresent(),
                        Optional.of(node));
        KvFrontEnd frontEnd = KvFrontEndProvider.all().named(protocol).serve(context);
        byProtocol.put(protocol, new Served(frontEnd, frontEnd.address(), node.calls()));
    }

    /**
     * Admits calls. A call that was forwarded once is answered here or refused, and not forwarded
     * again.
     */
    private KvAdmission admission(
            KvService service,
            Optional<ForwardingService> forwarding,
            Optional<KvService> administration) {
        KvAdmission here = gate.before(service, administration);
        if (forwarding.isEmpty() || !config.forwards()) {
            return here;
        }
        return (caller, method) ->
                caller.forwarded()
                        ? here.servedTo(caller, method)
                        : gate.before(forwarding.get().to(caller), administration)
                                .servedTo(caller, method);
    }

    private ForwardingService forwarding(
            ConsensusEngine engine, Function<Member, String> memberAddress, KvService service) {
        KvSecurity asClient = config.clients().asClient().forwarding();
        ForwardingService forwarding =
                new ForwardingService(
                        service,
                        node -> address(engine, node, clientAddress),
                        node -> address(engine, node, memberAddress),
                        address -> Replicas.connect(address, asClient),
                        config.engineLimits().proposalTimeout().toNanos());
        forwardings.add(forwarding);
        return forwarding;
    }

    private static String address(
            ConsensusEngine engine, int node, Function<Member, String> memberAddress) {
        return engine.status().membership().member(NodeId.of(node)).map(memberAddress).orElse("");
    }

    /** The front ends, for the node's status. */
    List<FrontEndStatus> status() {
        return byProtocol.entrySet().stream()
                .map(each -> status(each.getKey(), each.getValue()))
                .toList();
    }

    private FrontEndStatus status(String protocol, Served served) {
        FrontEndStatus.Builder status =
                FrontEndStatus.newBuilder()
                        .setProtocol(protocol)
                        .setAddress(served.address())
                        .setTls(config.clients().tls().isPresent())
                        .setCalls(served.calls().sum());
        served.frontEnd().openConnections().ifPresent(status::setConnections);
        return status.build();
    }

    /** Logs the addresses at which clients are served. */
    void log() {
        byProtocol.forEach(
                (protocol, frontEnd) ->
                        LOG.info(
                                "node {} serves clients at {} over {}",
                                config.self(),
                                frontEnd.address(),
                                protocol));
    }

    /** The address of the front end of a protocol, {@code host:port}; empty if there is none. */
    Optional<String> address(String protocol) {
        return Optional.ofNullable(byProtocol.get(protocol)).map(Served::address);
    }

    /** Reports to health checks that the node serves no clients. */
    void tellNotServing() {
        byProtocol.values().forEach(served -> served.frontEnd().tellNotServing());
    }

    /** Cuts all connections at once. */
    void kill() {
        byProtocol.values().forEach(served -> served.frontEnd().kill());
    }

    @Override
    public void close() {
        byProtocol.values().forEach(served -> served.frontEnd().close());
        forwardings.forEach(ForwardingService::close);
    }
}
