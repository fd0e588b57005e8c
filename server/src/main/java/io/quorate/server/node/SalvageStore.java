package io.quorate.server.node;

import com.google.common.io.MoreFiles;
import com.google.common.io.RecursiveDeleteOption;
import io.quorate.api.Bytes;
import io.quorate.api.StateMachine;
import io.quorate.api.StateSnapshot;
import io.quorate.kv.KvCommand;
import io.quorate.kv.KvCommandCodec;
import io.quorate.kv.KvStore;
import io.quorate.kv.KvStoreContext;
import io.quorate.kv.KvStoreProvider;
import io.quorate.kv.state.KeptWindow;
import io.quorate.kv.state.KvStateMachine;
import io.quorate.kv.state.VersionedStore;
import io.quorate.runtime.backup.SalvageTarget;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.OptionalLong;

/** The temporary store in which a salvage builds the key-value state. */
final class SalvageStore implements SalvageTarget, AutoCloseable {

    private final KvStoreProvider stores;
    private final KvStoreContext context;
    private final Path folder;
    private final KeptWindow window;
    private KvStore store;
    private VersionedStore state;

    /** @param folder holds the store that {@code context} names, and nothing else */
    SalvageStore(KvStoreProvider stores, KvStoreContext context, Path folder, KeptWindow window) {
        this.window = window;
        this.stores = stores;
        this.context = context;
        this.folder = folder;
        this.store = stores.open(context);
        this.state = new VersionedStore(store, window);
    }

    /** The Unix time of a state's last command; empty if it has had none. */
    static OptionalLong timeOf(VersionedStore state) {
        long millis = state.timeMillis();
        return millis > 0 ? OptionalLong.of(millis - state.timeOffset().millis()) : OptionalLong.empty();
    }

    @Override
    public StateMachine emptied() throws IOException {
        if (store.appliedPosition() > 0) {
            store.close();
            if (Files.exists(folder)) {
                MoreFiles.deleteRecursively(folder, RecursiveDeleteOption.ALLOW_INSECURE);
            }
            store = stores.open(context);
            state = new VersionedStore(store, window);
        }
        return new KvStateMachine(state);
    }

    @Override
    public OptionalLong restore(long position, InputStream snapshot) throws IOException {
        state.restore(position, snapshot);
        return timeOf(state);
    }

    @Override
    public OptionalLong timeOf(Bytes command) {
        OptionalLong millis = KvCommandCodec.timeOf(command);
        return millis.isPresent()
                ? OptionalLong.of(millis.getAsLong() - state.timeOffset().millis())
                : millis;
    }

    @Override
    public boolean shiftsTime(Bytes command) {
        try {
            return KvCommandCodec.decode(command).action() instanceof KvCommand.Run run
                    && run.program().equals(VersionedStore.UPGRADE);
        } catch (IllegalArgumentException unreadable) {
            return false;
        }
    }

    StateSnapshot view() {
        return state.view();
    }

    @Override
    public void close() {
        store.close();
    }
}
