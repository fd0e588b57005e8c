package io.quorate.server.group;

import io.quorate.runtime.generation.Generation;
import io.quorate.runtime.generation.SwitchableEngine;
import io.quorate.server.config.NodeConfig;
import io.quorate.server.lifecycle.NodeService;
import io.quorate.server.meter.NodeHistory;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Records each change of engine, and warns if the configured engine is not the one recorded in the node's data. */
public final class EngineNotices implements NodeService {
    private static final Logger LOG = LoggerFactory.getLogger(EngineNotices.class);

    private final NodeConfig config;
    private final SwitchableEngine engine;
    private final NodeHistory history;
    private final boolean isConfigured;
    private int reportedGeneration;

    /** @param isConfigured whether the config names this group's engine */
    public EngineNotices(NodeConfig config, SwitchableEngine engine, NodeHistory history, boolean isConfigured) {
        this.config = config;
        this.engine = engine;
        this.history = history;
        this.isConfigured = isConfigured;
    }

    @Override
    public synchronized void start() {
        Generation generation = engine.generation().orElseThrow();
        reportedGeneration = generation.number();
        engine.addListener(event -> reportChange());
        compareWithConfig(generation);
    }

    private synchronized void reportChange() {
        Generation generation = engine.generation().orElseThrow();
        if (generation.number() > reportedGeneration) {
            reportedGeneration = generation.number();
            history.engineChanged(generation);
            compareWithConfig(generation);
        }
    }

    private void compareWithConfig(Generation generation) {
        if (isConfigured && !generation.engine().equals(config.engine())) {
            LOG.warn(
                    "node {} runs engine {}, as recorded in its data, but its config names {}: set consensus.engine = \"{}\" there, or run 'quorate cluster switch-engine {}'",
                    config.self(),
                    generation.engine(),
                    config.engine(),
                    generation.engine(),
                    config.engine());
        }
    }
}
