package io.quorate.api;

/**
 * Opens the storage of a {@link Replica} and creates its engine. The default factory calls the providers directly; a
 * custom factory can wrap the engine, for example so that a running group can switch to another engine.
 */
public interface EngineFactory {

    /** Opens the storage, as {@link StorageProvider#open} does. */
    default Storage openStorage(StorageProvider provider, StorageContext context) {
        return provider.open(context);
    }

    /** Creates the engine, as {@link EngineProvider#create} does. */
    ConsensusEngine create(EngineProvider provider, EngineContext context);
}
