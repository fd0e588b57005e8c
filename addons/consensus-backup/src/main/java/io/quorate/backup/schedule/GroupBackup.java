package io.quorate.backup.schedule;

import io.quorate.api.BackupStatus;
import io.quorate.api.Bytes;
import io.quorate.api.Concern;
import io.quorate.api.ConsensusEngine;
import io.quorate.api.ConsensusException;
import io.quorate.api.EngineStatus;
import io.quorate.api.StateMachine;
import io.quorate.backup.archive.Archive;
import io.quorate.backup.archive.ArchiveId;
import io.quorate.backup.archive.Heartbeat;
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
 * One replica's work for its group's backups, in steps that the {@link BackupThreads} calls, and its status. A step
 * that fails is repeated later. Thread-safe, with one thread at a time for each kind of step.
 */
final class GroupBackup implements LogThreads.Source {
    private static final Logger LOG = LoggerFactory.getLogger(GroupBackup.class);
    static final String CONCERN = "backup";

    /** A failure becomes a concern after so long. */
    static final int FAILING_TICKS = 30;

    /** How far the log, or a snapshot, may be overdue without a concern. */
    private static final long LATE_MILLIS = TimeUnit.MINUTES.toMillis(5);

    /** The parts that work on one archive. A group gets another if the ID of its history changes. */
    private record Uploads(ArchiveId id, LogUploader log, UploadSchedule snapshots) {}

    private record Failure(String problem, long sinceMillis) {}

    private interface Step {
        /** Returns false if it has not tried anything. */
        boolean run(Uploads uploads) throws IOException, InterruptedException;
    }

    private final BackupOrigin origin;
    private final BackupSettings settings;
    private final ObjectStore store;
    private final CommandSpool spool;
    private final LongSupplier ownClock;

    private final AtomicReference<@Nullable Failure> logFailure = new AtomicReference<>();
    private final AtomicReference<@Nullable Failure> snapshotFailure = new AtomicReference<>();

    private volatile @Nullable BackupSubject subject;
    private volatile Frontier frontier;

    /** When the backups started, or last needed no snapshot since their group was idle. */
    private volatile long restedMillis;

    private volatile boolean isForked;
    private volatile boolean isClosed;

    /** Written under the lock of this. */
    private volatile @Nullable Uploads uploads;

    GroupBackup(
            BackupOrigin origin,
            BackupSettings settings,
            ObjectStore store,
            CommandSpool spool,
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

    @Override
    public boolean takeLogTurn() {
        long now = nowMillis();
        if (isResting()) {
            restedMillis = now;
        }
        Uploads current = isClosed || isForked ? null : uploads();
        if (current == null) {
            return false;
        }
        if (current.log().checkCaughtUp(now)) {
            onSuccess("the log", logFailure);
            return false;
        }
        return current.log().takeTurn(now, leads());
    }

    @Override
    public void uploadLog() {
        attempt("the log", logFailure, current -> {
            spool.label(current.id());
            current.log().run(nowMillis(), leads());
            return true;
        });
    }

    /** Empty unless this replica leads, and has applied all that it knows to be decided. */
    Optional<Heartbeat> heartbeat() {
        Uploads current = uploads;
        if (current == null || isClosed || isForked) {
            return Optional.empty();
        }
        ConsensusEngine engine = Objects.requireNonNull(subject).engine();
        long now = nowMillis();
        EngineStatus status = engine.status();
        return status.leading() && status.applied() >= status.decided()
                ? Optional.of(new Heartbeat(current.id(), spool.needed(), frontier.position(), now, engine.name()))
                : Optional.empty();
    }

    private boolean leads() {
        return Objects.requireNonNull(subject).engine().status().leading();
    }

    boolean isDestructive(Bytes command) {
        return !Objects.requireNonNull(subject).destructiveRequests(command).isEmpty();
    }

    boolean isResting() {
        return snapshots()
                .filter(schedule -> schedule.isResting(spool.needed()))
                .isPresent();
    }

    private Optional<UploadSchedule> snapshots() {
        return Optional.ofNullable(uploads).map(Uploads::snapshots);
    }

    /** Whether the spool has nothing that the store lacks. Ask before {@link #close}. */
    boolean isUploaded() {
        Uploads current = uploads;
        return current != null && current.log().hasReleasedAll();
    }

    void uploadSnapshot() {
        attempt(
                "a snapshot",
                snapshotFailure,
                current -> current.snapshots()
                        .run(nowMillis(), spool.needed(), current.log().hasCompared()));
    }

    /** Whether the last attempt has failed, so that {@link #uploadLastLog} has little chance. */
    boolean isLogFailing() {
        return logFailure.get() != null;
    }

    void uploadLastLog() {
        attempt("the log", logFailure, current -> {
            spool.label(current.id());
            current.log().flush();
            return true;
        });
    }

    private void attempt(String what, AtomicReference<@Nullable Failure> failure, Step step) {
        try {
            Uploads current = isClosed || isForked ? null : uploads();
            if (current != null && step.run(current)) {
                onSuccess(what, failure);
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
    static String describe(Throwable failure) {
        boolean isSentence = (failure instanceof IOException && !(failure instanceof FileSystemException))
                || failure instanceof ConsensusException;
        return isSentence ? String.valueOf(failure.getMessage()) : failure.toString();
    }

    private static void onSuccess(String what, AtomicReference<@Nullable Failure> failure) {
        if (failure.getAndSet(null) != null) {
            LOG.info("{} can be backed up again", what);
        }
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
        ArchiveId id = replica.history()
                .map(history -> ArchiveId.of(origin.cluster(), history))
                .orElse(null);
        if (id != null && (uploads == null || !uploads.id().equals(id))) {
            Archive archive = new Archive(store, id);
            frontier = new Frontier(nowMillis());
            UploadPace pace = new UploadPace(settings.bytesPerSecond(), spool, () -> isClosed || isForked);
            SnapshotUpload upload = new SnapshotUpload(archive, origin, settings, replica, pace, spool);
            uploads = new Uploads(
                    id,
                    new LogUploader(archive, spool, settings, this::isDestructive, frontier),
                    new UploadSchedule(archive, settings, replica, frontier, upload));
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
                Duration.ofMillis(reached.ageMillis(isForked ? Long.MAX_VALUE : spool.needed(), nowMillis())),
                reached.snapshot().map(name -> Instant.ofEpochMilli(name.timeMillis())),
                spool.bytes(),
                failure().map(Failure::problem).or(this::retentionProblem),
                snapshots().flatMap(UploadSchedule::oldKeyUntil));
    }

    private Optional<String> retentionProblem() {
        return snapshots()
                .flatMap(UploadSchedule::refusedDeletion)
                .map(e -> "expired backups cannot be deleted: " + describe(e));
    }

    private Optional<Failure> failure() {
        return Optional.ofNullable(logFailure.get()).or(() -> Optional.ofNullable(snapshotFailure.get()));
    }

    List<Concern> concerns() {
        long now = nowMillis();
        Optional<Failure> lasting =
                failure().filter(failure -> isForked || now - failure.sinceMillis() >= settings.ticks(FAILING_TICKS));
        String remedy = isForked
                ? "stop the copy; then give this cluster another folder or url for its backups, and restart its nodes"
                : "check the store, the node's access to it, and the node's disk";
        return lasting.map(Failure::problem).or(() -> otherProblem(now)).or(this::retentionProblem).stream()
                .map(problem -> new Concern(CONCERN, "at node " + origin.node() + ", " + problem, remedy, ""))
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
                    "the backups lack commands after position " + status.position() + ", until their next snapshot");
        }
        if (status.age().toMillis() > 2 * settings.logIntervalMillis() + LATE_MILLIS) {
            return Optional.of("the latest commands are not in the backups");
        }
        long dueMillis = Math.max(
                restedMillis,
                status.snapshotTime().map(Instant::toEpochMilli).orElse(nowMillis) + 2 * settings.intervalMillis());
        return nowMillis > dueMillis + LATE_MILLIS
                ? Optional.of("the backups have had no snapshot since "
                        + status.snapshotTime().orElseThrow())
                : Optional.empty();
    }

    void close() {
        isClosed = true;
        Optional.ofNullable(uploads).map(Uploads::id).ifPresent(spool::label);
        spool.close();
    }
}
