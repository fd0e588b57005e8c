package io.quorate.runtime.replica;

import io.quorate.api.EngineContext;
import io.quorate.api.EngineFactory;
import io.quorate.api.EngineLimits;
import io.quorate.api.EngineListener;
import io.quorate.api.EngineProvider;
import io.quorate.api.FoundingRule;
import io.quorate.api.Handshake;
import io.quorate.api.Membership;
import io.quorate.api.ReplicaBuilder;
import io.quorate.api.Settings;
import io.quorate.api.StateMachine;
import io.quorate.api.Storage;
import io.quorate.api.StorageContext;
import io.quorate.api.StorageProvider;
import io.quorate.api.SubmitLimits;
import io.quorate.api.Transport;
import io.quorate.api.TransportProvider;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.BiFunction;
import java.util.function.LongSupplier;

/**
 * The configuration of a replica, after {@link ReplicaBuilder} has checked it.
 *
 * @param storageContext names the cluster, the node, the engine and the folder
 * @param transports creates the transport, given two values for its handshake: {@link Handshake#incarnation} and an
 *     engine name
 */
record ReplicaPlan(
        StorageContext storageContext,
        Membership members,
        FoundingRule founding,
        StateMachine stateMachine,
        EngineProvider engine,
        Settings engineSettings,
        Optional<EngineFactory> engineFactory,
        StorageProvider storage,
        TransportProvider transport,
        BiFunction<UUID, String, Transport> transports,
        EngineLimits engineLimits,
        SubmitLimits submitLimits,
        List<EngineListener> listeners,
        Duration digestInterval,
        Optional<Map<String, String>> backups,
        LongSupplier wallMillis) {

    /** This plan with another engine. */
    ReplicaPlan withEngine(EngineProvider other, Settings settings) {
        return new ReplicaPlan(
                new StorageContext(
                        storageContext.cluster(),
                        storageContext.node(),
                        other.name(),
                        storageContext.directory(),
                        storageContext.settings()),
                members,
                founding,
                stateMachine,
                other,
                settings,
                engineFactory,
                storage,
                transport,
                transports,
                engineLimits,
                submitLimits,
                listeners,
                digestInterval,
                backups,
                wallMillis);
    }

    /** The context for the engine, on the parts that were opened for it. */
    EngineContext context(Storage opened, Transport connected, Membership initial) {
        return new EngineContext(
                storageContext.cluster(),
                0,
                0,
                storageContext.node(),
                initial,
                connected,
                opened,
                stateMachine,
                engineLimits,
                engineSettings,
                UUID.randomUUID().getLeastSignificantBits());
    }
}
