package io.quorate.testkit.engine;

import io.quorate.api.ClusterId;
import io.quorate.api.ConsensusError;
import io.quorate.api.EngineProvider;
import io.quorate.api.NodeId;
import io.quorate.api.Providers;
import io.quorate.api.StorageProvider;
import io.quorate.api.TransportProvider;
import java.util.List;
import java.util.Map;

/**
 * A ready-made {@link EngineWorld}: engines over the transport {@code inmemory}, whose module the tests need beside
 * this one.
 */
public final class InMemoryWorld implements EngineWorld {

    private final EngineProvider engines;
    private final Map<String, String> engineSettings;
    private final StorageProvider storages;
    private final PartitionedTransports transports;

    /**
     * @param engines the engine under test
     * @param engineSettings settings that let it elect a leader within about a second
     * @param storage the name of the storage that it writes to: {@code memory} or {@code wal}
     */
    public InMemoryWorld(EngineProvider engines, Map<String, String> engineSettings, String storage) {
        this.engines = engines;
        this.engineSettings = Map.copyOf(engineSettings);
        this.storages = Providers.storages().named(storage);
        this.transports = new PartitionedTransports(inMemory());
    }

    private static TransportProvider inMemory() {
        return Providers.transports()
                .find("inmemory")
                .orElseThrow(() -> new ConsensusError.Invalid("there is no transport 'inmemory': add"
                                + " io.quorate:transport-inmemory to the"
                                + " dependencies of the tests")
                        .asException());
    }

    @Override
    public EngineProvider engines() {
        return engines;
    }

    @Override
    public Map<String, String> engineSettings() {
        return engineSettings;
    }

    @Override
    public TransportProvider transports() {
        return transports;
    }

    @Override
    public StorageProvider storages() {
        return storages;
    }

    @Override
    public String address(ClusterId cluster, NodeId node) {
        return cluster.name() + "/" + node;
    }

    @Override
    public void isolate(ClusterId cluster, NodeId node, List<NodeId> others) {
        transports.isolate(node, others);
    }

    @Override
    public void heal(ClusterId cluster) {
        transports.heal();
    }
}
