package io.quorate.server.node;

import io.quorate.api.EngineEvent;
import io.quorate.api.EngineListener;
import io.quorate.runtime.generation.Generation;
import io.quorate.runtime.generation.SwitchableEngine;
import io.quorate.server.config.NodeConfig;
import io.quorate.server.observe.Observer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Tells the operator which engine serves a node, and when its config names another. */
final class EngineNotices implements EngineListener {

    private static final Logger LOG = LoggerFactory.getLogger(EngineNotices.class);

    private final NodeConfig config;
    private final SwitchableEngine engine;
    private final @Nullable Observer observer;
    private int told;

    private EngineNotices(NodeConfig config, SwitchableEngine engine, @Nullable Observer observer) {
        this.config = config;
        this.engine = engine;
        this.observer = observer;
        this.told = engine.generation().orElseThrow().number();
    }

    /** Begins to watch an engine that has started. */
    static void watch(NodeConfig config, SwitchableEngine engine, @Nullable Observer observer) {
        EngineNotices notices = new EngineNotices(config, engine, observer);
        engine.addListener(notices);
        notices.compareWithConfig(engine.generation().orElseThrow());
    }

    @Override
    public synchronized void onEvent(EngineEvent event) {
        Generation generation = engine.generation().orElseThrow();
        if (generation.number() > told) {
            told = generation.number();
            if (observer != null) {
                observer.engineChanged(generation);
            }
            compareWithConfig(generation);
        }
    }

    private void compareWithConfig(Generation generation) {
        if (!generation.engine().equals(config.engine())) {
            LOG.warn(
                    "node {} runs engine {}, as its data say, and its config names {}: set consensus.engine = \"{}\" there, or run 'quorate cluster switch-engine {}'",
                    config.self(),
                    generation.engine(),
                    config.engine(),
                    generation.engine(),
                    config.engine());
        }
    }
}
