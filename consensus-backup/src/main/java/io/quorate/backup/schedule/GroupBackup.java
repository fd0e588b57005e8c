package io.quorate.backup.schedule;

import io.quorate.api.BackupStatus;
import io.quorate.api.Bytes;
import io.quorate.api.Concern;
import io.quorate.api.ConsensusException;
import io.quorate.api.StateMachine;
import io.quorate.backup.archive.Archive;
import io.quorate.backup.archive.ArchiveId;
import io.quorate.backup.store.ObjectStore;
import io.quorate.runtime.backup.BackupOrigin;
import io.quorate.runtime.backup.BackupSubject;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One replica's work for its group's backups, in steps that the {@link Scheduler} calls, and its
 * status. A step that fails is repeated later. Thread-safe, with one thread for each kind of step.
 */
final class GroupBackup {
    private static final Logger LOG = LoggerFactory.getLogger(GroupBackup.class);
    private static final String CONCERN = "backup";

    /** A failure becomes a concern after so long. */
    private static final int FAILING_TICKS = 30;

    /** How far the log, or a snapshot, may be overdue without a concern. */
    private static final long LATE_MILLIS = TimeUnit.MINUTES.toMillis(5);

    /**
     * The parts that work on one archive. A group gets another if the ID of its history changes.
     */
    private record Uploads(ArchiveId id, LogUploader log, SnapshotSchedule snapshots) {}

    private record Failure(String problem, long sinceMillis) {}

    private interface Step {
        /** Returns false if it has not tried anything. */
        boolean run(Uploads uploads) throws IOException, InterruptedException;
    }

    private final BackupOrigin origin;
    private final BackupSettings settings;
    private final ObjectStore store;
    private final Spool spool;
    private final LongSupplier ownClock;

    private final AtomicReference<@Nullable Failure> logFailure = new AtomicReference<>();
    private final AtomicReference<@Nullable Failure> snapshotFailure = new AtomicReference<>();

    private volatile @Nullable BackupSubject subject;
    private volatile Frontier frontier;

    /** When the backups started, or last needed no snapshot since their group was idle. */
    private volatile long restedMillis;

    private volatile boolean isForked;
    private volatile boolean isClosed;

    /** Guarded by this. */
    private @Nullable Uploads uploads;

    GroupBackup(
            BackupOrigin origin,
            BackupSettings settings,
            ObjectStore store,
            Spool spool,
            LongSupplier ownClock) {
        this.origin = origin;
        this.settings = settings;
        this.store = store;
        this.spool = spool;
        this.ownClock = ownClock;
        this.restedMillis = ownClock.getAsLong();
        this.frontier = new Frontier(restedMillis);
    }

    StateMachine record(StateMachine state, Function<Bytes, OptionalLong> times) {
        return new Recorder(state, spool, times, this::nowMillis);
    }

    void start(BackupSubject started) {
        subject = started;
    }

    private long nowMillis() {
        BackupSubject started = subject;
        return started == null ? ownClock.getAsLong() : started.nowMillis();
    }

    void uploadLog() {
        if (Objects.requireNonNull(subject).restsWhenIdle()
                && frontier.hasSnapshotOf(spool.needed())) {
            restedMillis = nowMillis();
        }
        attempt("the log", logFailure, current -> current.log().run(nowMillis()));
    }

    void uploadSnapshot() {
        attempt(
                "a snapshot",
                snapshotFailure,
                current ->
                        current.snapshots()
                                .run(nowMillis(), spool.needed(), current.log().hasCompared()));
    }

    /** Whether the last attempt has failed, so that {@link #uploadLastLog} has little chance. */
    boolean isLogFailing() {
        return logFailure.get() != null;
    }

    void uploadLastLog() {
        attempt(
                "the log",
                logFailure,
                current -> {
                    current.log().flush();
                    return true;
                });
    }

    private void attempt(String what, AtomicReference<@Nullable Failure> failure, Step step) {
        try {
            Uploads current = isClosed || isForked ? null : uploads();
            if (current != null && step.run(current) && failure.getAndSet(null) != null) {
                LOG.info("{} can be backed up again", what);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (IOException | RuntimeException | OutOfMemoryError | LinkageError e) {
            if (e instanceof LogUploader.ForkException) {
                isForked = true;
            }
            onFailure(what + " cannot be backed up: " + describe(e), failure);
        }
    }

    /** The JDK's message about a file is often only its name. */
    private static String describe(Throwable failure) {
        boolean isSentence =
                (failure instanceof IOException && !(failure instanceof FileSystemException))
                        || failure instanceof ConsensusException;
        return isSentence ? String.valueOf(failure.getMessage()) : failure.toString();
    }

    private void onFailure(String problem, AtomicReference<@Nullable Failure> failure) {
        Failure earlier = failure.get();
        failure.set(new Failure(problem, earlier == null ? nowMillis() : earlier.sinceMillis()));
        if ((earlier == null || isForked) && !isClosed) {
            LOG.warn("{}", problem);
        }
    }

    private synchronized @Nullable Uploads uploads() {
        BackupSubject replica = Objects.requireNonNull(subject);
        ArchiveId id =
                replica.history()
                        .map(history -> ArchiveId.of(origin.cluster(), history))
                        .orElse(null);
        if (id != null && (uploads == null || !uploads.id().equals(id))) {
            Archive archive = new Archive(store, id);
            frontier = new Frontier(nowMillis());
            UploadPace pace =
                    new UploadPace(settings.bytesPerSecond(), spool, () -> isClosed || isForked);
            SnapshotUpload upload =
                    new SnapshotUpload(archive, origin, settings, replica, pace, spool);
            uploads =
                    new Uploads(
                            id,
                            new LogUploader(archive, spool, settings, replica, frontier),
                            new SnapshotSchedule(archive, settings, replica, frontier, upload));
        }
        return uploads;
    }

    BackupStatus status() {
        Frontier reached = frontier;
        return new BackupStatus(
                settings.location(),
                Duration.ofMillis(settings.keepMillis()),
                settings.recipients().keys(),
                reached.position(),
                Duration.ofMillis(
                        reached.ageMillis(isForked ? Long.MAX_VALUE : spool.needed(), nowMillis())),
                reached.snapshot().map(name -> Instant.ofEpochMilli(name.timeMillis())),
                spool.bytes(),
                failure().map(Failure::problem));
    }

    private Optional<Failure> failure() {
        return Optional.ofNullable(logFailure.get())
                .or(() -> Optional.ofNullable(snapshotFailure.get()));
    }

    List<Concern> concerns() {
        long now = nowMillis();
        Optional<Failure> lasting =
                failure()
                        .filter(
                                failure ->
                                        isForked
                                                || now - failure.sinceMillis()
                                                        >= settings.ticks(FAILING_TICKS));
        String remedy =
                isForked
                        ? "stop the copy; then give this cluster another folder or url for its backups, and restart its nodes"
                        : "check the store, the node's access to it, and the node's disk";
        return lasting.map(Failure::problem).or(() -> otherProblem(now)).stream()
                .map(
                        problem ->
                                new Concern(
                                        CONCERN,
                                        "at node " + origin.node() + ", " + problem,
                                        remedy,
                                        ""))
                .toList();
    }

    private Optional<String> otherProblem(long nowMillis) {
        Optional<String> dropped = spool.dropReason();
        if (dropped.isPresent()) {
            return Optional.of("commands that wait for the backups are dropped: " + dropped.get());
        }
        BackupStatus status = status();
        if (frontier.hasGap()) {
            return Optional.of(
                    "the backups lack commands after position "
                            + status.position()
                            + ", until their next snapshot");
        }
        if (status.age().toMillis() > 2 * settings.logIntervalMillis() + LATE_MILLIS) {
            return Optional.of("the latest commands are not in the backups");
        }
        long dueMillis =
                Math.max(
                        restedMillis,
                        status.snapshotTime().map(Instant::toEpochMilli).orElse(nowMillis)
                                + 2 * settings.intervalMillis());
        return nowMillis > dueMillis + LATE_MILLIS
                ? Optional.of(
                        "the backups have had no snapshot since "
                                + status.snapshotTime().orElseThrow())
                : Optional.empty();
    }

    void close() {
        isClosed = true;
        spool.close();
    }
}
