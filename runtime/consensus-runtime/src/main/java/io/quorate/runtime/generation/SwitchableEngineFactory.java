package io.quorate.runtime.generation;

import io.quorate.api.ConsensusEngine;
import io.quorate.api.ConsensusError;
import io.quorate.api.EngineContext;
import io.quorate.api.EngineFactory;
import io.quorate.api.EngineProvider;
import io.quorate.api.Replica;
import io.quorate.api.Storage;
import io.quorate.api.StorageContext;
import io.quorate.api.StorageProvider;
import java.util.Map;

/**
 * Makes a {@link Replica} use a {@link SwitchableEngine}. A factory of your own that delegates to this one must be
 * given the engine of the first generation, even after changes and on nodes that join later.
 */
public final class SwitchableEngineFactory implements EngineFactory {

    private final Engines engines;

    /** Allows all engines on the class path, with their default settings. */
    public SwitchableEngineFactory() {
        this(Engines.onClassPath(name -> Map.of()));
    }

    /** Allows the given engines, with this node's settings for them. */
    public SwitchableEngineFactory(Engines engines) {
        this.engines = engines;
    }

    /** The engines that the group may change to. */
    public Engines engines() {
        return engines;
    }

    @Override
    public Storage openStorage(StorageProvider provider, StorageContext context) {
        StoredGroup stored = StoredGroup.open(provider::open, context, 0);
        if (!stored.firstEngine().equals(context.engine())) {
            stored.close();
            throw new ConsensusError.Mismatch(
                            "first engine in " + context.directory(), context.engine(), stored.firstEngine())
                    .asException();
        }
        return stored.storage();
    }

    @Override
    public ConsensusEngine create(EngineProvider provider, EngineContext context) {
        return SwitchableEngine.create(context, provider.name(), engines);
    }
}
