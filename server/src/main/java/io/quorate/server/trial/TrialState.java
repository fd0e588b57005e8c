package io.quorate.server.trial;

import io.quorate.api.Bytes;
import io.quorate.api.ConsensusError;
import io.quorate.api.Decision;
import io.quorate.api.Settings;
import io.quorate.api.StateMachine;
import io.quorate.api.StateSnapshot;
import io.quorate.kv.KvContents;
import io.quorate.kv.KvLimits;
import io.quorate.kv.KvSnapshotFormat;
import io.quorate.kv.KvStore;
import io.quorate.kv.KvStoreContext;
import io.quorate.kv.KvStoreProvider;
import io.quorate.kv.state.VersionedStore;
import io.quorate.runtime.digest.DivergenceMark;
import io.quorate.server.config.NodeConfig;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/**
 * The state machine of a dry run: it has a position, but no contents. Restoring a snapshot checks its format, and
 * discards the data.
 */
public final class TrialState implements StateMachine {

    private long position;

    public TrialState(long position) {
        this.position = position;
    }

    /**
     * The state at the position of the store in a replica's folder.
     *
     * @throws io.quorate.api.ConsensusException if that is damaged, or has diverged
     */
    public static TrialState in(Path folder) {
        Optional<ConsensusError.Diverged> diverged = new DivergenceMark(folder).read();
        if (diverged.isPresent()) {
            throw diverged.get().asException();
        }
        return new TrialState(applied(folder.resolve(NodeConfig.STORE_FOLDER)));
    }

    /** The applied position of the store in a directory, whichever provider wrote it; 0 if there is no store. */
    private static long applied(Path directory) {
        for (KvStoreProvider stores : KvStoreProvider.all().all()) {
            Optional<KvStore> found = stores.openForTrial(
                    new KvStoreContext(directory, KvLimits.DEFAULT, false, Settings.defaults(stores)));
            if (found.isPresent()) {
                try (KvStore store = found.get()) {
                    store.verify();
                    return new VersionedStore(store).appliedPosition();
                }
            }
        }
        return 0;
    }

    @Override
    public long lastApplied() {
        return position;
    }

    @Override
    public List<Bytes> apply(List<Decision> decisions) {
        position = decisions.get(decisions.size() - 1).position();
        return Collections.nCopies(decisions.size(), Bytes.EMPTY);
    }

    @Override
    public void restore(long newPosition, InputStream in) throws IOException {
        KvSnapshotFormat.read(newPosition, in, new KvContents.Visitor() {
            @Override
            public void columnFamily(String name) {}

            @Override
            public void entry(Bytes key, Bytes value) {}
        });
        position = newPosition;
    }

    @Override
    public StateSnapshot prepareSnapshot() {
        return new UnavailableSnapshot(position, "this state has no contents");
    }

    @Override
    public void close() {
        // There is nothing to release.
    }
}
