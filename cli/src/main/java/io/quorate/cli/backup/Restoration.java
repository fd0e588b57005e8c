package io.quorate.cli.backup;

import io.quorate.api.Beginning;
import io.quorate.api.ConsensusError;
import io.quorate.api.LogListener;
import io.quorate.api.Membership;
import io.quorate.api.Providers;
import io.quorate.api.ReplicaLog;
import io.quorate.api.Settings;
import io.quorate.api.SnapshotStore;
import io.quorate.api.Storage;
import io.quorate.api.StorageContext;
import io.quorate.api.StorageProvider;
import io.quorate.api.support.DurableFiles;
import io.quorate.cli.local.Folders;
import io.quorate.server.config.DeploymentMode;
import io.quorate.server.config.NodeConfig;
import io.quorate.server.config.Part;
import io.quorate.server.node.Node;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.LongConsumer;
import java.util.stream.Stream;

/**
 * Makes the data directory of a node of a new cluster, which begins with the state in a backup. The
 * directory may be there, as a link or a mount point. All is made in a folder within it, and gets
 * its name there only when it is complete.
 */
public final class Restoration {

    private static final String MAKING = ".restoring";

    /** A file in that folder that names the backup with which the node begins. */
    private static final String BACKUP = "backup";

    /**
     * The names that an empty directory may have: the remains of a restoration, and a folder of the
     * file system.
     */
    private static final Set<String> NOTHING = Set.of(MAKING, "lost+found");

    private final NodeConfig config;
    private final Backup backup;

    /**
     * @throws IllegalArgumentException if a node with this config cannot be restored; the message
     *     says why
     */
    public Restoration(NodeConfig config, Backup backup) {
        this.config = config;
        this.backup = backup;
        if (config.mode() != DeploymentMode.REPLICATED) {
            throw new IllegalArgumentException("a standalone node cannot be restored");
        }
        if (!storage().survivesProcess()) {
            throw new IllegalArgumentException(
                    "storage '"
                            + config.storage()
                            + "' keeps nothing, so a restored state would be lost");
        }
        if (config.cluster().name().equals(backup.header().getCluster())) {
            throw new IllegalArgumentException(
                    "the backup is of a cluster that is also called '"
                            + config.cluster()
                            + "': give the new one another cluster.name, so that no node of"
                            + " the old one can connect to it");
        }
    }

    /** Whether a restoration into a node's data directory was begun, and not completed. */
    public static boolean isUnfinished(Path directory) {
        return Files.exists(directory.resolve(MAKING))
                && !Files.exists(directory.resolve(NodeConfig.CONSENSUS_FOLDER));
    }

    private StorageProvider storage() {
        return Providers.storages().named(config.storage());
    }

    /**
     * Creates the directories of several nodes. If it is cut short, the nodes that are not complete
     * refuse to start, and it can be repeated with the same backup.
     *
     * @param progress receives the number of bytes of state written so far, for all nodes
     * @throws IOException if one cannot be created
     * @throws IllegalStateException if a directory is not empty; all are then unchanged
     */
    public static void runAll(List<Restoration> nodes, LongConsumer progress) throws IOException {
        List<Restoration> left = new ArrayList<>();
        boolean isRepeated = false;
        for (Restoration node : nodes) {
            isRepeated |= node.isMarked();
        }
        for (Restoration node : nodes) {
            Path target = node.target();
            if (isEmpty(target)) {
                left.add(node);
            } else if (!isRepeated) {
                throw notEmpty(target);
            }
        }
        for (Restoration node : left) {
            node.mark();
        }
        long written = (nodes.size() - left.size()) * (nodes.isEmpty() ? 0 : nodes.get(0).size());
        while (!left.isEmpty()) {
            Restoration next = left.get(0);
            long before = written;
            try {
                next.run(done -> progress.accept(before + done));
            } catch (IOException | RuntimeException e) {
                // The failed restoration has removed everything that it created, with the mark.
                next.mark();
                throw e;
            }
            written += next.size();
            left.remove(0);
        }
    }

    private Path target() {
        return config.dataDirectory().toAbsolutePath();
    }

    private long size() {
        return backup.header().getSize();
    }

    /** The name that identifies this backup. */
    private String name() {
        return backup.header().getCluster()
                + " "
                + backup.header().getPosition()
                + " "
                + backup.header().getTimeMillis();
    }

    /** Prevents the start of the node until its directory is complete. */
    private void mark() throws IOException {
        requireTarget(target());
        Path making = Files.createDirectories(target().resolve(MAKING));
        Files.writeString(making.resolve(BACKUP), name());
    }

    private boolean isMarked() throws IOException {
        Path mark = target().resolve(MAKING).resolve(BACKUP);
        return Files.exists(mark) && Files.readString(mark).equals(name());
    }

    private static void requireTarget(Path target) {
        if (!Files.exists(target) && Files.isSymbolicLink(target)) {
            throw new IllegalStateException(
                    target + " is a link to a folder that is not there: make that, or mount it");
        }
    }

    /**
     * Makes the directory.
     *
     * @param progress receives the number of bytes of state written so far
     * @throws IOException if it cannot be created
     * @throws IllegalStateException if the directory is not empty; it is then unchanged
     */
    public void run(LongConsumer progress) throws IOException {
        Path target = config.dataDirectory().toAbsolutePath();
        if (!isEmpty(target)) {
            throw notEmpty(target);
        }
        Beginning beginning =
                Providers.engines()
                        .named(config.engine())
                        .beginning(
                                backup.header().getPosition(),
                                Membership.initial(config.members()),
                                Settings.of(
                                        Providers.engines().named(config.engine()),
                                        config.settingsOf(Part.ENGINE)));
        boolean isNew = !Files.exists(target);
        requireTarget(target);
        Path making = target.resolve(MAKING);
        Files.createDirectories(making);
        boolean done = false;
        try (FileChannel channel =
                FileChannel.open(
                        making.resolve("lock"),
                        StandardOpenOption.CREATE,
                        StandardOpenOption.WRITE)) {
            requireAlone(channel, target);
            Path made = making.resolve("node");
            if (Files.exists(made)) {
                Folders.remove(made);
            }
            try {
                write(made, beginning, progress);
                publish(made, target);
                done = true;
            } finally {
                if (!done) {
                    removeRemains(making);
                    if (isNew && !Files.exists(making)) {
                        Files.deleteIfExists(target);
                    }
                }
            }
        }
        removeRemains(making);
    }

    /** Removes them if the system lets it; that never decides how a restoration ends. */
    private static void removeRemains(Path making) {
        try {
            Folders.remove(making);
        } catch (UncheckedIOException e) {
            // These remains do not prevent the start of a complete node; an incomplete one refuses
            // to start.
        }
    }

    private static void requireAlone(FileChannel channel, Path target) throws IOException {
        boolean alone;
        try {
            alone = channel.tryLock() != null;
        } catch (OverlappingFileLockException e) {
            alone = false;
        }
        if (!alone) {
            throw new IllegalStateException("another restore into " + target + " is under way");
        }
    }

    private static void publish(Path made, Path target) throws IOException {
        Path place = target.resolve(NodeConfig.CONSENSUS_FOLDER);
        if (Files.exists(place)) {
            throw notEmpty(target);
        }
        Files.move(made.resolve(NodeConfig.CONSENSUS_FOLDER), place);
        DurableFiles.syncDirectory(target);
        DurableFiles.syncDirectory(Objects.requireNonNull(target.toAbsolutePath().getParent()));
    }

    private static IllegalStateException notEmpty(Path target) {
        return new IllegalStateException(
                target
                        + " is not empty, and stays as it is: a node is restored once,"
                        + " into an empty directory");
    }

    private static boolean isEmpty(Path directory) throws IOException {
        if (!Files.exists(directory)) {
            return true;
        }
        try (Stream<Path> files = Files.list(directory)) {
            return files.allMatch(file -> NOTHING.contains(file.getFileName().toString()));
        }
    }

    private void write(Path directory, Beginning beginning, LongConsumer progress)
            throws IOException {
        StorageContext context =
                new StorageContext(
                        config.cluster(),
                        config.self(),
                        config.engine(),
                        directory.resolve(NodeConfig.CONSENSUS_FOLDER),
                        Settings.of(storage(), config.settingsOf(Part.STORAGE)));
        try (Storage opened = storage().open(context)) {
            Failure failure = new Failure();
            try (ReplicaLog log = opened.openLog(Node.GROUP, failure)) {
                log.replay((lsn, record) -> {});
                log.append(beginning.records());
            }
            failure.check();
            SnapshotStore snapshots = opened.snapshots(Node.GROUP);
            try (SnapshotStore.Draft draft =
                            snapshots.create(
                                    backup.header().getPosition(), beginning.snapshotHeader());
                    InputStream state = backup.state()) {
                copy(state, draft.out(), progress);
                draft.publish();
            }
        }
    }

    private static void copy(InputStream from, OutputStream to, LongConsumer progress)
            throws IOException {
        byte[] piece = new byte[1 << 16];
        long copied = 0;
        for (int read = from.read(piece); read > 0; read = from.read(piece)) {
            to.write(piece, 0, read);
            copied += read;
            progress.accept(copied);
        }
    }

    /** Notes why an append to the log failed, if one did. */
    private static final class Failure implements LogListener {
        private volatile boolean failed;
        private volatile String why = "";

        @Override
        public void durable(long lsn) {
            // Closing the log waits for it.
        }

        @Override
        public void failed(ConsensusError error) {
            why = error.message();
            failed = true;
        }

        void check() throws IOException {
            if (failed) {
                throw new IOException(why);
            }
        }
    }
}
