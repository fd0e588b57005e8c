package io.quorate.backup.schedule;

import io.quorate.api.BackupStatus;
import io.quorate.api.Bytes;
import io.quorate.api.Concern;
import io.quorate.api.internal.DurableFiles;
import io.quorate.backup.archive.Archive;
import io.quorate.backup.store.ObjectStore;
import io.quorate.runtime.backup.BackupReporter;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The spools of replicas that have left this node. Each may have the only copy of some commands, so it stays, also
 * through restarts, until the store has them. Thread-safe.
 */
final class LeftSpools implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(LeftSpools.class);
    private static final String PREFIX = "left-";

    private final BackupSettings settings;
    private final ObjectStore store;
    private final SpoolSpace space;
    private final LogThreads threads;
    private final Predicate<Bytes> isDestructive;
    private final Set<Left> waiting = ConcurrentHashMap.newKeySet();

    private volatile boolean isClosed;

    LeftSpools(
            BackupSettings settings,
            ObjectStore store,
            SpoolSpace space,
            LogThreads threads,
            Predicate<Bytes> isDestructive) {
        this.settings = settings;
        this.store = store;
        this.space = space;
        this.threads = threads;
        this.isDestructive = isDestructive;
    }

    /** Takes up those that an earlier run has left among the node's spools. */
    void recover(Path spools) {
        Stream.of(Objects.requireNonNullElse(spools.toFile().list(), new String[0]))
                .filter(name -> name.startsWith(PREFIX))
                .map(spools::resolve)
                .forEach(this::start);
    }

    /** Takes over a closed spool, and frees its folder for the next group with that number. */
    void adopt(Path folder) throws IOException {
        Path moved = folder.resolveSibling(PREFIX + UUID.randomUUID());
        DurableFiles.move(folder, moved);
        start(moved);
    }

    private void start(Path folder) {
        Left left = new Left(folder);
        waiting.add(left);
        threads.add(left);
    }

    List<BackupReporter> all() {
        return List.copyOf(waiting);
    }

    @Override
    public void close() {
        isClosed = true;
        waiting.forEach(Left::close);
    }

    private record Opened(CommandSpool spool, LogUploader log) {}

    private final class Left implements LogThreads.Source, BackupReporter {
        private final Path folder;
        private final long sinceNanos = System.nanoTime();

        private volatile Optional<Opened> opened = Optional.empty();
        private volatile Optional<String> problem = Optional.empty();

        Left(Path folder) {
            this.folder = folder;
        }

        @Override
        public boolean takeLogTurn() {
            return waiting.contains(this);
        }

        @Override
        public void uploadLog() {
            try {
                if (opened.isEmpty()) {
                    opened = SpoolLabel.in(folder).map(this::open);
                }
                if (opened.isPresent()) {
                    opened.get().log().flush();
                }
                close();
                // A spool that was closed meanwhile only seems to be empty.
                if (!isClosed) {
                    DurableFiles.deleteTree(folder);
                    waiting.remove(this);
                    threads.remove(this);
                }
            } catch (IOException | RuntimeException | OutOfMemoryError | LinkageError e) {
                String text = "the last commands of a removed replica cannot be backed up: " + GroupBackup.describe(e);
                if (problem.isEmpty() && !isClosed) {
                    LOG.warn("{}; they wait in {}", text, folder);
                }
                problem = Optional.of(text);
            }
        }

        private Opened open(SpoolLabel label) {
            CommandSpool spool = CommandSpool.open(folder, label::storage, space);
            return new Opened(
                    spool,
                    new LogUploader(
                            new Archive(store, label.archive()), spool, settings, isDestructive, new Frontier(0)));
        }

        @Override
        public BackupStatus status() {
            return new BackupStatus(
                    settings.location(),
                    Duration.ofMillis(settings.keepMillis()),
                    settings.recipients().keys(),
                    0,
                    age(),
                    Optional.empty(),
                    opened.map(open -> open.spool().bytes()).orElse(0L),
                    problem);
        }

        private Duration age() {
            return Duration.ofNanos(System.nanoTime() - sinceNanos);
        }

        @Override
        public List<Concern> concerns() {
            return problem
                    .filter(any -> age().toMillis() >= settings.ticks(GroupBackup.FAILING_TICKS))
                    .map(text -> new Concern(
                            GroupBackup.CONCERN,
                            text,
                            "check the store, and the node's access to it; to give up these commands, stop the node and delete "
                                    + folder,
                            ""))
                    .stream()
                    .toList();
        }

        @Override
        public boolean isResting() {
            return false;
        }

        void close() {
            opened.ifPresent(open -> open.spool().close());
        }
    }
}
