package io.quorate.cli.backup;

import io.quorate.api.Settings;
import io.quorate.api.StateMachine;
import io.quorate.kv.KvLimits;
import io.quorate.kv.KvStore;
import io.quorate.kv.KvStoreContext;
import io.quorate.kv.KvStoreProvider;
import io.quorate.kv.state.KeptWindow;
import io.quorate.kv.state.KvStateMachine;
import io.quorate.kv.state.VersionedStore;
import io.quorate.server.config.NodeConfig;
import java.nio.file.Path;

/** An empty state of the key-value server in a temporary store, for commands from a backup. */
public final class ScratchState implements AutoCloseable {
    private static final String STORE = "rocksdb";

    private final KvStore store;
    private final VersionedStore versioned;
    private final StateMachine machine;

    /** @param window that of the state whose commands are applied */
    public ScratchState(Path scratch, KeptWindow window) {
        KvStoreProvider provider = KvStoreProvider.all().named(STORE);
        this.store = provider.open(new KvStoreContext(
                scratch.resolve(NodeConfig.STORE_FOLDER), KvLimits.DEFAULT, false, Settings.defaults(provider)));
        this.versioned = new VersionedStore(store, window);
        this.machine = new KvStateMachine(versioned);
    }

    public StateMachine machine() {
        return machine;
    }

    /** How far versions are above positions. It is 0 unless the cluster began with a backup. */
    long versionOffset() {
        return versioned.version() - versioned.appliedPosition();
    }

    @Override
    public void close() {
        store.close();
    }
}
