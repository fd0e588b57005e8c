package io.quorate.api;

/**
 * Opens the storage of a {@link Replica} and creates its engine. The default asks the providers
 * directly; another factory can wrap the engine, for example in one that can be changed.
 */
public interface EngineFactory {

    /** Opens the storage, as {@link StorageProvider#open} does. */
    default Storage openStorage(StorageProvider provider, StorageContext context) {
        return provider.open(context);
    }

    /** Creates the engine, as {@link EngineProvider#create} does. */
    ConsensusEngine create(EngineProvider provider, EngineContext context);
}
