package io.quorate.bench.engine;

import com.google.common.io.Closer;
import io.quorate.api.Bytes;
import io.quorate.api.ClusterId;
import io.quorate.api.ConsensusEngine;
import io.quorate.api.EngineContext;
import io.quorate.api.EngineLimits;
import io.quorate.api.EngineProvider;
import io.quorate.api.Handshake;
import io.quorate.api.Membership;
import io.quorate.api.NodeId;
import io.quorate.api.ProposalResult;
import io.quorate.api.Providers;
import io.quorate.api.ReadMode;
import io.quorate.api.ReadResult;
import io.quorate.api.Settings;
import io.quorate.api.Storage;
import io.quorate.api.StorageContext;
import io.quorate.api.StorageProvider;
import io.quorate.api.Transport;
import io.quorate.api.TransportContext;
import io.quorate.api.TransportLimits;
import io.quorate.api.TransportProvider;
import io.quorate.bench.cluster.NodeStatus;
import io.quorate.bench.load.Outcome;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;

/** A replica in this JVM. */
record LocalReplica(NodeId id, ConsensusEngine engine) implements Replica {

    /** Starts a storage, a transport and an engine. The closer stops them and deletes the data. */
    static LocalReplica start(ReplicaConfig config, NodeId id, Closer closer) {
        ClusterId cluster = new ClusterId(config.cluster());
        EngineProvider engines = Providers.engines().named(config.engine());
        TransportProvider transports = Providers.transports().named(config.transport());
        StorageProvider storages = Providers.storages().named(config.storage());

        Path folder = config.directory().resolve("node-" + id);
        StorageContext context =
                new StorageContext(
                        cluster, id, config.engine(), folder, Settings.defaults(storages));
        Storage storage = storages.open(context);
        closer.register(() -> storages.destroy(context));
        closer.register(storage::close);

        TransportLimits limits = TransportLimits.DEFAULT;
        Handshake handshake =
                new Handshake(
                        cluster,
                        id,
                        storage.incarnation(),
                        engines.name(),
                        engines.protocolVersion(),
                        limits.payloadBytesMax());
        String address = config.addresses().get(id.value() - 1);
        Transport transport =
                transports.create(
                        new TransportContext(
                                handshake,
                                address,
                                config.members(),
                                limits,
                                Settings.defaults(transports)));
        closer.register(transport::close);

        ConsensusEngine engine =
                engines.create(
                        new EngineContext(
                                cluster,
                                0,
                                0,
                                id,
                                Membership.initial(config.members()),
                                transport,
                                storage,
                                new EchoMachine(),
                                EngineLimits.DEFAULT,
                                Settings.defaults(engines),
                                id.value()));
        closer.register(engine::close);
        engine.start();
        transport.start();
        return new LocalReplica(id, engine);
    }

    @Override
    public CompletableFuture<NodeStatus> status() {
        return CompletableFuture.completedFuture(NodeStatus.of(engine));
    }

    @Override
    public CompletableFuture<Outcome> propose(Bytes command) {
        CompletableFuture<Outcome> outcome = new CompletableFuture<>();
        engine.propose(command).thenAccept(result -> outcome.complete(outcome(result)));
        return outcome;
    }

    @Override
    public CompletableFuture<Outcome> read() {
        CompletableFuture<Outcome> outcome = new CompletableFuture<>();
        engine.read(ReadMode.LINEARIZABLE).thenAccept(result -> outcome.complete(outcome(result)));
        return outcome;
    }

    private static Outcome outcome(ProposalResult result) {
        if (result instanceof ProposalResult.Decided) {
            return Outcome.DONE;
        }
        return result instanceof ProposalResult.Refused
                ? Outcome.refused(result.toString())
                : Outcome.unknown(result.toString());
    }

    private static Outcome outcome(ReadResult result) {
        return result instanceof ReadResult.Ready
                ? Outcome.DONE
                : Outcome.refused(result.toString());
    }
}
