package io.quorate.runtime.replica;

import io.quorate.api.ClusterId;
import io.quorate.api.ConsensusError;
import io.quorate.api.ConsensusException;
import io.quorate.api.Member;
import io.quorate.api.NodeId;
import io.quorate.api.Storage;
import io.quorate.api.Transport;
import io.quorate.api.internal.DurableFiles;
import io.quorate.runtime.backup.SetAside;
import io.quorate.runtime.generation.Engines;
import io.quorate.runtime.rejoin.RejoinHost;
import io.quorate.runtime.storage.WalStorageProvider;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The folder of a {@code Replica} that rejoins. Its old files are deleted, or set aside if they name no history.
 *
 * @param firstEngine may ask the peers
 */
record ReplicaFolder(ReplicaPlan plan, Engines engines, Supplier<String> firstEngine) implements RejoinHost {

    private static final Logger LOG = LoggerFactory.getLogger(ReplicaFolder.class);

    /** An empty file, which tells that a rejoin has removed the log of a used state machine. */
    private static final String MARKER = "rejoining";

    static boolean isMarked(Path directory) {
        return Files.exists(directory.resolve(MARKER));
    }

    static void unmark(Path directory) {
        try {
            if (isMarked(directory)) {
                DurableFiles.delete(directory.resolve(MARKER));
            }
        } catch (IOException e) {
            throw new ConsensusException(new ConsensusError.StorageFailed(directory + ": " + e), e);
        }
    }

    @Override
    public ClusterId cluster() {
        return plan.storageContext().cluster();
    }

    @Override
    public NodeId self() {
        return plan.storageContext().node();
    }

    @Override
    public List<Member> members() {
        return plan.members().members();
    }

    @Override
    public Transport connect(UUID boot) {
        return plan.transports().apply(boot, firstEngine.get());
    }

    @Override
    public void clear(boolean hasData) throws IOException {
        mark();
        plan.storage().destroy(plan.storageContext());
    }

    @Override
    public void clearUnidentified() throws IOException {
        Path directory = plan.storageContext().directory();
        if (!(plan.storage() instanceof WalStorageProvider)) {
            throw new IOException(
                    "the files in " + directory + " may belong to another history; move them away, and start again");
        }
        mark();
        SetAside.move(directory, WalStorageProvider.filesIn(directory))
                .ifPresent(to -> LOG.warn("node {} keeps its old files in {}", self(), to));
        plan.storage().destroy(plan.storageContext());
    }

    private void mark() throws IOException {
        if (plan.stateMachine().lastApplied() > 0) {
            Path directory = plan.storageContext().directory();
            DurableFiles.createDirectories(directory);
            DurableFiles.write(directory.resolve(MARKER), "");
        }
    }

    @Override
    public Storage openStorage(String engine) {
        ReplicaPlan first = new ReplicaStorage(plan, plan.storage(), engines).beginningWith(engine);
        return plan.storage().open(first.storageContext());
    }
}
