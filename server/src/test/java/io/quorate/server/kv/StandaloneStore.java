package io.quorate.server.kv;

import io.quorate.api.NodeId;
import io.quorate.kv.KvLimits;
import io.quorate.kv.state.KvStateMachine;
import io.quorate.kv.state.VersionedStore;
import io.quorate.server.group.StandaloneEngine;
import io.quorate.server.thread.ManualScheduler;
import io.quorate.server.thread.Readers;
import java.util.Optional;

/** A database on a {@link StandaloneEngine}, whose queries run on the caller's thread. */
public record StandaloneStore(StandaloneEngine engine, ReplicatedDatabase database) implements AutoCloseable {
    public static StandaloneStore of(VersionedStore store, KvLimits limits) {
        StandaloneEngine engine = new StandaloneEngine(NodeId.of(1), 0, new KvStateMachine(store));
        return new StandaloneStore(
                engine,
                new ReplicatedDatabase(
                        engine,
                        store,
                        limits,
                        new Readers(Runnable::run),
                        new ManualScheduler(0),
                        () -> 9,
                        () -> 9,
                        bytes -> Optional.empty()));
    }

    @Override
    public void close() {
        engine.close();
    }
}
