package io.quorate.server.digest;

import io.quorate.api.ConsensusEngine;
import io.quorate.api.ConsensusError;
import io.quorate.api.ConsensusException;
import io.quorate.api.EngineEvent;
import io.quorate.api.SnapshotStore;
import io.quorate.api.StateMachine;
import io.quorate.api.internal.DurableFiles;
import io.quorate.runtime.digest.DivergenceMark;
import io.quorate.server.config.NodeConfig;
import io.quorate.server.trial.TrialState;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.LongPredicate;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Replaces the state of a stopped node with that of another replica. The node's log and votes do not change, and its
 * old store is renamed and kept.
 */
public final class Rebuild {

    private static final Logger LOG = LoggerFactory.getLogger(Rebuild.class);

    private static final String PREFIX = "rebuild-";
    private static final String SUFFIX = ".state";
    private static final String PART = "rebuild.part";

    private final Path directory;
    private boolean finished;

    public Rebuild(Path dataDirectory) {
        this.directory = dataDirectory;
    }

    /** Writes the state of another replica, and returns its position. */
    @FunctionalInterface
    public interface State {
        long writeTo(OutputStream out) throws IOException;
    }

    /**
     * Stores the new state, and sets the old one aside. When this returns, the node can be started; if it throws, the
     * node's store is unchanged or set aside, and the rebuild can be repeated.
     *
     * @return the position of the new state
     */
    public long begin(State state) throws IOException {
        refuseLinkedStore();
        DurableFiles.createDirectories(directory);
        Path part = directory.resolve(PART);
        try {
            long position = write(state, part);
            check(position, part);
            // In this order, or a start after a crash would take the old store for the new state.
            setAside();
            DurableFiles.move(part, file(position));
            deleteStates(other -> other != position);
            DivergenceMark.clear(directory);
            return position;
        } finally {
            Files.deleteIfExists(part);
        }
    }

    private static long write(State state, Path part) throws IOException {
        try (FileChannel out = FileChannel.open(
                part, StandardOpenOption.CREATE, StandardOpenOption.WRITE, StandardOpenOption.TRUNCATE_EXISTING)) {
            long position = state.writeTo(Channels.newOutputStream(out));
            out.force(true);
            return position;
        }
    }

    /** Renaming a link would leave the store's disk unused. */
    public void refuseLinkedStore() {
        Path store = directory.resolve(NodeConfig.STORE_FOLDER);
        if (Files.isSymbolicLink(store)) {
            throw new IllegalStateException(
                    store
                            + " is a symbolic link, so a rebuild would put the new store on another disk; move the store into the data folder, or replace the node with 'quorate cluster replace'");
        }
    }

    /** Checks the received state before the old one is replaced. */
    private static void check(long position, Path part) throws IOException {
        try (InputStream in = new BufferedInputStream(Files.newInputStream(part))) {
            new TrialState(0).restore(position, in);
        }
    }

    private void setAside() throws IOException {
        Path store = directory.resolve(NodeConfig.STORE_FOLDER);
        if (Files.exists(store)) {
            int number = 1;
            while (Files.exists(aside(number))) {
                number++;
            }
            DurableFiles.move(store, aside(number));
            LOG.info("the state that this node had is in {}", aside(number));
        }
    }

    private Path aside(int number) {
        return directory.resolve("kv-set-aside-" + number);
    }

    private Path file(long position) {
        return directory.resolve(PREFIX + position + SUFFIX);
    }

    /**
     * Loads the received state into {@code machine}, if the machine is behind it.
     *
     * @return whether this node is being rebuilt
     */
    public boolean loadInto(StateMachine machine) throws IOException {
        Optional<Long> position = position();
        if (position.isPresent() && machine.lastApplied() < position.get()) {
            Path file = file(position.get());
            try (InputStream state = new BufferedInputStream(Files.newInputStream(file))) {
                machine.restore(position.get(), state);
            } catch (IOException e) {
                requireIntact(position.get(), file);
                throw e;
            }
        }
        return position.isPresent();
    }

    private static void requireIntact(long position, Path state) {
        try {
            check(position, state);
        } catch (IOException e) {
            throw new ConsensusException(
                    new ConsensusError.Corrupt(state.toString(), 0, String.valueOf(e.getMessage())), e);
        }
    }

    /** Whether a file holds a state that a rebuild has received. */
    public static boolean isState(Path file) {
        String name = String.valueOf(file.getFileName());
        return name.startsWith(PREFIX) && name.endsWith(SUFFIX);
    }

    /** The position of the received state, if this node is being rebuilt. */
    public Optional<Long> position() {
        return positions().stream().max(Long::compare);
    }

    /** There are two if a repeated rebuild was interrupted. */
    private List<Long> positions() {
        if (!Files.isDirectory(directory)) {
            return List.of();
        }
        try (Stream<Path> files = Files.list(directory)) {
            return files.filter(Rebuild::isState)
                    .map(file -> file.getFileName().toString())
                    .map(name -> name.substring(PREFIX.length(), name.length() - SUFFIX.length()))
                    .map(Long::valueOf)
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read " + directory, e);
        }
    }

    /**
     * If this node's state is being rebuilt from another replica's, arranges to delete the file received from that
     * replica once {@code engine} has taken a snapshot that includes the received state.
     *
     * @param snapshots its stored one is of the old state, so no peer gets that
     * @param files runs the deletion
     */
    public void finishWith(
            StateMachine machine, ConsensusEngine engine, Optional<SnapshotStore> snapshots, Executor files) {
        if (machine instanceof RebuiltStateMachine rebuilt) {
            snapshots.ifPresent(store -> store.current().ifPresent(old -> store.withholdUpTo(old.position())));
            rebuilt.engineStarted();
            long received = position().orElse(0L);
            // During a change of engine, the snapshot request below does nothing. So also listen
            // for the snapshot that the next engine takes.
            engine.addListener(event -> {
                if (event.kind() == EngineEvent.Kind.SNAPSHOT_TAKEN) {
                    doneIf(event.position() >= received, files);
                }
            });
            // A snapshot at the received position may be the one of the old state.
            rebuilt.onCaughtUp(() -> engine.snapshot().thenAccept(taken -> doneIf(taken > received, files)));
        }
    }

    private synchronized void doneIf(boolean hasOwnSnapshot, Executor files) {
        if (hasOwnSnapshot && !finished) {
            finished = true;
            files.execute(this::done);
        }
    }

    /** Deletes the received state, which the node no longer needs. */
    public void done() {
        try {
            deleteStates(any -> true);
            LOG.info("the node is rebuilt, and has a snapshot of its own");
        } catch (IOException e) {
            LOG.warn("a state that is no longer needed stays in {}", directory, e);
        }
    }

    private void deleteStates(LongPredicate which) throws IOException {
        for (long position : positions()) {
            if (which.test(position)) {
                DurableFiles.delete(file(position));
            }
        }
    }
}
