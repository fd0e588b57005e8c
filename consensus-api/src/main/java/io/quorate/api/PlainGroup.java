package io.quorate.api;

import io.quorate.runtime.application.ApplicationCode;
import io.quorate.support.OpenParts;

/** A replica that is only its engine, for a class path without a {@link ReplicaRuntime}. */
record PlainGroup(
        ConsensusEngine engine,
        ReplicaRuntime.Sessions sessions,
        Transport transport,
        OpenParts parts)
        implements ReplicaRuntime.Group {

    static PlainGroup start(ReplicaRuntime.ReplicaPlan plan) {
        if (plan.backups().isPresent()) {
            throw new ConsensusError.Invalid(
                            "scheduled backups need the modules io.quorate:consensus-backup and consensus-runtime")
                    .asException();
        }
        return OpenParts.open(parts -> start(plan, parts));
    }

    private static PlainGroup start(ReplicaRuntime.ReplicaPlan plan, OpenParts parts) {
        ApplicationCode code = ApplicationCode.ofStartingThread();
        EngineFactory factory = plan.engineFactory().orElse(EngineProvider::create);
        Storage storage = parts.add(factory.openStorage(plan.storage(), plan.storageContext()));
        Transport transport =
                parts.add(plan.transports().apply(storage.incarnation(), plan.engine().name()));
        ConsensusEngine engine =
                parts.add(
                        factory.create(
                                plan.engine(),
                                plan.context(storage, transport, plan.members())
                                        .withStateMachine(code.wrap(plan.stateMachine()))));
        for (EngineListener listener : plan.listeners()) {
            engine.addListener(event -> code.runCallback(() -> listener.onEvent(event)));
        }
        engine.start();
        NoSessions sessions = new NoSessions(plan.stateMachine());
        sessions.start(engine);
        transport.start();
        return new PlainGroup(engine, sessions, transport, parts);
    }

    @Override
    public boolean isAsleep() {
        return false;
    }

    @Override
    public boolean isJoining() {
        return false;
    }

    @Override
    public void close() {
        parts.close();
    }
}
