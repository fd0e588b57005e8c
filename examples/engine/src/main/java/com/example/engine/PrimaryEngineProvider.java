package com.example.engine;

import io.quorate.api.Capability;
import io.quorate.api.ConsensusEngine;
import io.quorate.api.EngineContext;
import io.quorate.api.EngineProvider;
import io.quorate.runtime.host.EngineSpec;
import io.quorate.runtime.host.ReplicaEngine;
import java.time.Duration;
import java.util.Set;

/** Creates engines in which the first voter always leads. */
public final class PrimaryEngineProvider implements EngineProvider {

    private static final Duration TICK = Duration.ofMillis(10);

    @Override
    public String name() {
        return "primary";
    }

    @Override
    public String description() {
        return "the voter with the lowest number leads; nobody takes over";
    }

    @Override
    public Set<Capability> capabilities() {
        return Set.of(Capability.REPLICATION, Capability.DURABLE_DECISIONS);
    }

    @Override
    public int protocolVersion() {
        return 1;
    }

    @Override
    public ConsensusEngine create(EngineContext context) {
        int messageBytesMax = context.transport().payloadBytesMax();
        EngineSpec<PrimaryMessage> spec =
                new EngineSpec<>(
                        name(),
                        capabilities(),
                        core -> new PrimaryCore(core, messageBytesMax),
                        new PrimaryCodec(),
                        PrimaryCodec.OVERHEAD_BYTES,
                        TICK);
        return ReplicaEngine.withThreads(spec, context);
    }
}
