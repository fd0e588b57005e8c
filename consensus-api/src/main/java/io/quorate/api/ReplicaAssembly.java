package io.quorate.api;

import io.quorate.api.ReplicaRuntime.Gate;
import io.quorate.api.ReplicaRuntime.LogRepair;
import io.quorate.api.ReplicaRuntime.Sessions;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.UUID;

/** Opens and starts the parts of a {@link Replica} that a {@link ReplicaBuilder} has checked. */
record ReplicaAssembly(
        ClusterId cluster,
        NodeId self,
        Membership members,
        FoundingRule founding,
        Path folder,
        StateMachine stateMachine,
        Part<EngineProvider> engine,
        Optional<EngineFactory> engineFactory,
        Part<TransportProvider> transport,
        Part<StorageProvider> storage,
        Limits limits,
        List<EngineListener> listeners) {

    /**
     * The most attempts to start. Several may be needed: the log and the snapshot may each need a
     * repair, and more damage may appear meanwhile.
     */
    private static final int ATTEMPTS_MAX = 8;

    record Part<P extends Provider>(P provider, Settings settings) {}

    record Limits(EngineLimits engine, TransportLimits transport, SubmitLimits submit) {}

    /**
     * Starts the replica. If the storage is corrupt and repair is enabled, repairs it and tries
     * again, up to {@link #ATTEMPTS_MAX} attempts in all.
     */
    Replica start() {
        Optional<ReplicaRuntime> runtime = ServiceLoader.load(ReplicaRuntime.class).findFirst();
        Optional<LogRepair> repair =
                runtime.flatMap(
                        found ->
                                found.repair(
                                        engine.provider,
                                        engineFactory,
                                        storage.provider,
                                        storageContext()));
        for (int attempt = 1; ; attempt++) {
            try {
                return startOnce(runtime, repair);
            } catch (ConsensusException e) {
                if (!(e.error() instanceof ConsensusError.Corrupt damage)
                        || repair.isEmpty()
                        || attempt == ATTEMPTS_MAX) {
                    throw e;
                }
                repair.get()
                        .repair(
                                damage,
                                stateMachine.lastApplied(),
                                members.members(),
                                this::connect);
            }
        }
    }

    private Replica startOnce(Optional<ReplicaRuntime> runtime, Optional<LogRepair> repair) {
        OpenParts parts = new OpenParts();
        try {
            return open(runtime, repair, parts);
        } catch (RuntimeException | Error e) {
            try {
                parts.close();
            } catch (RuntimeException closing) {
                e.addSuppressed(closing);
            }
            throw e;
        }
    }

    private Replica open(
            Optional<ReplicaRuntime> runtime, Optional<LogRepair> repair, OpenParts parts) {
        EngineFactory factory = engineFactory.orElse(EngineProvider::create);
        StorageProvider storages = repair.map(LogRepair::storage).orElse(storage.provider);
        Storage opened = parts.add(factory.openStorage(storages, storageContext()));
        Optional<Gate> gate =
                runtime.map(
                        found ->
                                found.gate(
                                        storageContext(),
                                        opened,
                                        members.members(),
                                        engine.provider,
                                        engine.settings,
                                        founding,
                                        this::connect));
        Transport connected =
                parts.add(gate.isPresent() ? gate.get() : connect(opened.incarnation()));
        EngineContext context =
                context(connected, gate.map(Gate::initialMembers).orElse(members), opened);
        Sessions sessions =
                parts.add(
                        runtime.map(found -> found.sessions(context, limits.submit))
                                .orElseGet(() -> new NoSessions(stateMachine)));
        ConsensusEngine created =
                parts.add(
                        factory.create(
                                engine.provider,
                                context.withStateMachine(sessions.stateMachine())));
        listeners.forEach(created::addListener);
        created.start();
        sessions.start(created);
        gate.ifPresent(
                found ->
                        found.guard(
                                () -> created.status().membership(),
                                why -> stop(why, sessions, created)));
        connected.start();
        repair.ifPresent(found -> parts.add(found.scrub(created, connected, sessions)));
        return new Replica(created, sessions, connected, stateMachine, parts);
    }

    private static void stop(ConsensusError why, Sessions sessions, ConsensusEngine engine) {
        sessions.fail(why);
        engine.stopFor(why);
    }

    private StorageContext storageContext() {
        return new StorageContext(cluster, self, engine.provider.name(), folder, storage.settings);
    }

    private Transport connect(UUID incarnation) {
        return connect(incarnation, engine.provider.name());
    }

    private Transport connect(UUID incarnation, String firstEngine) {
        return transport.provider.create(
                new TransportContext(
                        new Handshake(
                                cluster,
                                self,
                                incarnation,
                                firstEngine,
                                engine.provider.protocolVersion(),
                                limits.transport.payloadBytesMax()),
                        members.member(self).orElseThrow().address(),
                        members.members(),
                        limits.transport,
                        transport.settings));
    }

    private EngineContext context(Transport connected, Membership initial, Storage opened) {
        return new EngineContext(
                cluster,
                0,
                0,
                self,
                initial,
                connected,
                opened,
                stateMachine,
                limits.engine,
                engine.settings,
                UUID.randomUUID().getLeastSignificantBits());
    }
}
