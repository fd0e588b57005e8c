package io.quorate.kv.etcd;

import io.quorate.kv.etcd.json.JsonGateway;
import io.quorate.kv.etcd.service.EtcdServices;
import io.quorate.kv.etcd.store.EtcdStore;
import io.quorate.kv.etcd.store.ReplySpool;
import io.quorate.kv.etcd.store.StoreLoops;
import io.quorate.kv.etcd.store.StoreSettings;
import io.quorate.kv.grpc.GrpcFrontEnd;
import io.quorate.kv.protocol.FrontEndContext;
import io.quorate.kv.protocol.FrontEndLimits;
import io.quorate.kv.protocol.KvFrontEnd;
import io.quorate.kv.protocol.KvNode;
import io.quorate.kv.protocol.namespace.NamespaceFrontEnd;
import io.quorate.kv.protocol.namespace.SharedFrontEnd;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * Serves etcd's gRPC API and its JSON gateway, for all namespaces. It owns the {@link EtcdStore} of the namespace
 * {@code default}, and closes it. Further namespaces borrow that store's threads.
 */
final class EtcdFrontEnd extends StoreFrontEnd implements SharedFrontEnd {

    private final FrontEndContext context;
    private final StoreLoops loops;
    private final ReplySpool spool;
    private final EtcdServices services;
    private final Namespaces namespaces;
    private final GrpcFrontEnd server;

    EtcdFrontEnd(FrontEndContext context, KvNode node, EtcdStore store, StoreLoops loops, StoreSettings settings) {
        super(node, store, settings);
        this.context = context;
        this.loops = loops;
        this.spool = ReplySpool.in(node::scratchFolder, settings.spoolBytesMax());
        this.services = new EtcdServices(
                node, store, spool, settings.version(), context.tls().isPresent());
        this.namespaces = new Namespaces(services, context.budget(), spool, node);
        this.server = GrpcFrontEnd.serve(context, api(Optional.empty()));
    }

    private EtcdGrpcApi api(Optional<String> namespace) {
        PortRouting routing = new PortRouting(namespaces, namespace);
        return new EtcdGrpcApi(
                namespaces,
                routing,
                new JsonGateway(
                        services.methods(),
                        routing,
                        routing::budgetOf,
                        context.budget().limits(),
                        settings));
    }

    @Override
    public NamespaceFrontEnd add(String namespace, FrontEndContext own) {
        KvNode node = own.node().orElseThrow();
        EtcdStore added = EtcdStore.startAsleep(namespace, node, own.budget().buffers(), settings, loops.lend());
        ServedNamespace served = new ServedNamespace(namespace, own, added, settings, namespaces, address());
        namespaces.add(namespace, served);
        return served;
    }

    @Override
    public Port listen(String namespace, String address) {
        KvFrontEnd port = server.openPort(
                new FrontEndContext(
                        address,
                        context.tls(),
                        context.certificates(),
                        context.messageBytesMax(),
                        context.admission(),
                        false,
                        Optional.empty(),
                        context.budget()),
                api(Optional.of(namespace)));
        return new OwnPort(port.address(), port);
    }

    private record OwnPort(String address, KvFrontEnd server) implements Port {
        @Override
        public void close() {
            server.close();
        }
    }

    @Override
    public String address() {
        return server.address();
    }

    @Override
    public OptionalInt openConnections() {
        return server.openConnections();
    }

    @Override
    public void tellNotServing() {
        namespaces.tellNotServing();
        server.tellNotServing();
    }

    @Override
    public void setServing(boolean serving) {
        server.setServing(serving);
        if (serving) {
            store.warmUp();
        } else {
            services.endCallsWithoutLeader();
        }
    }

    @Override
    public void kill() {
        server.kill();
        closeStores();
    }

    @Override
    public void close() {
        List<ServedNamespace> served = namespaces.served();
        served.forEach(ServedNamespace::stopAccepting);
        long deadlineNanos = System.nanoTime() + FrontEndLimits.SHUTDOWN_GRACE.toNanos();
        served.forEach(namespace -> namespace.awaitCalls(deadlineNanos));
        served.forEach(ServedNamespace::kill);
        server.close();
        closeStores();
    }

    private void closeStores() {
        namespaces.served().forEach(ServedNamespace::kill);
        store.close();
        spool.close();
    }
}
