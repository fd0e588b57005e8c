package io.quorate.kv.etcd;

import io.quorate.kv.etcd.json.JsonGateway;
import io.quorate.kv.etcd.program.EtcdProgram;
import io.quorate.kv.etcd.service.EtcdServices;
import io.quorate.kv.etcd.store.EtcdStore;
import io.quorate.kv.etcd.store.Spool;
import io.quorate.kv.etcd.store.StoreCounts;
import io.quorate.kv.etcd.store.StoreSettings;
import io.quorate.kv.grpc.GrpcFrontEnd;
import io.quorate.kv.protocol.FrontEndContext;
import io.quorate.kv.protocol.FrontEndGauge;
import io.quorate.kv.protocol.KvFrontEnd;
import io.quorate.kv.protocol.KvNode;
import io.quorate.kv.protocol.WriteObstacle;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.function.ToLongFunction;

/**
 * Serves etcd's gRPC API and its JSON gateway at one port. It owns the {@link EtcdStore}, and
 * closes it.
 */
final class EtcdFrontEnd implements KvFrontEnd {

    private static final WriteObstacle IMPORTING =
            new WriteObstacle(
                    WriteObstacle.Kind.REFUSED,
                    "etcd's API refuses all requests, since an import has not finished",
                    "wait for it; if it was interrupted, run 'quorate migrate' again");

    private final EtcdStore store;
    private final StoreSettings settings;
    private final Spool spool;
    private final EtcdServices services;
    private final KvFrontEnd server;

    EtcdFrontEnd(FrontEndContext context, KvNode node, EtcdStore store, StoreSettings settings) {
        this.store = store;
        this.settings = settings;
        this.spool = Spool.in(node::scratchFolder, settings.spoolBytesMax());
        this.services =
                new EtcdServices(node, store, spool, settings.version(), context.tls().isPresent());
        JsonGateway gateway = new JsonGateway(services, node, context.budget().limits(), settings);
        this.server = GrpcFrontEnd.serve(context, new EtcdGrpcApi(services, gateway));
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
    public OptionalLong requestBytesMax() {
        return OptionalLong.of(settings.requestBytesMax());
    }

    @Override
    public Optional<String> program() {
        return Optional.of(EtcdProgram.NAME);
    }

    @Override
    public Optional<WriteObstacle> obstacle() {
        return store.counts().isImporting() ? Optional.of(IMPORTING) : Optional.empty();
    }

    @Override
    public List<FrontEndGauge> gauges() {
        return List.of(
                gauge("revision", "The newest revision.", StoreCounts::revision),
                gauge(
                        "revision.compacted",
                        "The oldest revision that can be read.",
                        StoreCounts::compactedRevision),
                gauge("keys", "The keys at the newest revision.", StoreCounts::keys),
                gauge(
                        "bytes",
                        "The bytes of keys and values, with their history.",
                        StoreCounts::bytes),
                gauge("leases", "The leases.", StoreCounts::leases),
                gauge(
                        "watch.streams",
                        "The streams of watches at this node.",
                        StoreCounts::watchStreams),
                gauge("watches", "The watches at this node.", StoreCounts::watches),
                gauge(
                        "watches.slow",
                        "The watches that read older events from the store.",
                        StoreCounts::slowWatches),
                gauge(
                        "migrating",
                        "1 while a migration is unfinished, so that clients are refused.",
                        counts -> counts.isImporting() ? 1 : 0));
    }

    private FrontEndGauge gauge(
            String name, String description, ToLongFunction<StoreCounts> value) {
        return new FrontEndGauge(
                "etcd." + name, description, () -> value.applyAsLong(store.counts()));
    }

    @Override
    public void tellNotServing() {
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
        store.close();
        spool.close();
    }

    @Override
    public void close() {
        server.close();
        store.close();
        spool.close();
    }
}
