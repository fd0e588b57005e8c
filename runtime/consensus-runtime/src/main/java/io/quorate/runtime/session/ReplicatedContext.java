package io.quorate.runtime.session;

import io.quorate.api.AbstractTypedStateMachine;
import io.quorate.api.Bytes;
import io.quorate.api.ConsensusError;
import io.quorate.api.ConsensusException;
import io.quorate.api.Decision;
import io.quorate.api.GroupContext;
import io.quorate.api.StateMachine;
import io.quorate.api.TransactionalStateMachine;
import io.quorate.api.TransactionalStore;
import io.quorate.api.TypedAccess;
import io.quorate.api.VersionedStateMachine;
import io.quorate.api.internal.CommandBoundary;
import io.quorate.api.internal.FutureFailure;
import io.quorate.runtime.Invariant;
import io.quorate.runtime.application.ApplicationCode;
import io.quorate.runtime.feed.Feed;
import io.quorate.runtime.host.apply.Holding;
import io.quorate.runtime.session.TimerTable.Timer;
import io.quorate.runtime.support.ShortBatch;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The timers and versions of a group, and the {@link GroupContext} through which its state machine uses them.
 *
 * <p>Invariant: they depend on the applied commands alone. Only the apply thread changes them.
 */
final class ReplicatedContext implements GroupContext {

    private static final Logger LOG = LoggerFactory.getLogger(ReplicatedContext.class);

    /** Times and delays are capped at this, so that their sums cannot overflow. */
    private static final long MILLIS_MAX = 1L << 60;

    /** Is notified of changes, on the apply thread. */
    interface Listener {
        default void onVersions() {}

        default void onFirstDue() {}
    }

    /** The call that restores the application's state. */
    interface Restore {
        void run() throws IOException;
    }

    private final ApplicationCode code = ApplicationCode.ofStartingThread();
    private final StateMachine state;

    /** Null unless the state machine has a store. */
    private final @Nullable TransactionalStateMachine<?, ?, ?> store;

    private final StateVersion own;
    private final SessionRows rows;
    private final LongSupplier timeMillis;
    private final TimerTable timers;
    private final Feed feed;
    private final SkippedSteps skipped;
    private volatile Listener listener = new Listener() {};
    private volatile VersionTable versions = VersionTable.NONE;
    private volatile long firstDueMillis = TimerTable.NEVER;

    /** The thread that is in the state machine with a command or a timer. */
    private @Nullable Thread applying;

    private long position;
    private Step lastTimer = Step.NONE;

    /** See {@link ContextCommand.Stamp#latestMillis}; 0 for a command without a stamp. */
    private long latestMillis;

    /** Returns the rows of the state that is being loaded; null at other times. */
    private volatile @Nullable Supplier<Map<Bytes, Bytes>> loading;

    private boolean hasWarned;

    ReplicatedContext(StateMachine state, SessionRows rows, LongSupplier timeMillis) {
        this.state = state;
        this.store = StoreWrapper.storeOf(state);
        this.own = code.get(() -> StateVersion.of(state));
        this.rows = rows;
        this.timeMillis = timeMillis;
        this.timers = new TimerTable(rows);
        this.skipped = new SkippedSteps(rows);
        this.feed = code.get(() -> Feed.of(state));
    }

    // ---- for any thread ----

    StateVersion own() {
        return own;
    }

    /** Gets the commands and timers that the state machine executes. */
    Feed feed() {
        return feed;
    }

    VersionTable versions() {
        return versions;
    }

    /** Whether a build without versions must refuse the stored rows. */
    boolean needsContext() {
        return versions.hasBegun() || own.oldestReader() > 0;
    }

    TransactionalStore.Upgrades upgrades() {
        return store == null ? TransactionalStore.Upgrades.NONE : store.storeUpgrades();
    }

    long firstDueMillis() {
        return firstDueMillis;
    }

    void setListener(Listener listener) {
        this.listener = listener;
    }

    /**
     * The version that a command requires; 0 if none.
     *
     * @throws ConsensusException if the state machine cannot tell
     */
    int requiredBy(Bytes command) {
        try {
            return own.isDeclared() ? Math.max(0, ask(machine -> machine.requiredVersionOf(command))) : 0;
        } catch (ConsensusException e) {
            // A typed state machine can say whether its codec is the cause.
            ConsensusError problem = state instanceof AbstractTypedStateMachine<?, ?> typed
                    ? code.get(() -> TypedAccess.problemOf(typed, command))
                    : null;
            throw problem == null ? e : problem.asException();
        }
    }

    /**
     * Whether a command may set a timer, although the group has no timers yet, as far as this replica has applied the
     * log.
     *
     * @throws ConsensusException if the state machine cannot tell
     */
    boolean lacksTimersFor(Bytes command) {
        return own.isDeclared() && !versions.hasBegun() && ask(machine -> machine.requiresTimers(command));
    }

    private <T> T ask(Function<VersionedStateMachine, T> question) {
        try {
            return code.get(() -> question.apply((VersionedStateMachine) state));
        } catch (RuntimeException e) {
            Throwable cause = FutureFailure.of(e);
            throw new ConsensusException(
                    new ConsensusError.Invalid(
                            "the state machine cannot tell which version the command requires: " + cause),
                    cause);
        }
    }

    // ---- applying ----

    SkippedSteps skipped() {
        return skipped;
    }

    /** The timers that are set, in the order in which they fire. */
    List<Timer> timers() {
        return timers.copy();
    }

    /** The timer that has begun last. */
    Step lastTimer() {
        return lastTimer;
    }

    /**
     * Lets {@code machine} execute the decisions, but for those that a verdict skips. It ends as
     * {@link Deduplicator.State#execute} does, if {@code machine} does so too.
     */
    List<Bytes> execute(List<Decision> decisions, long bytesMax, Function<List<Decision>, List<Bytes>> machine) {
        if (skipped.resultAt(decisions.get(0).position()) == null) {
            return executeAll(decisions, bytesMax, machine);
        }
        return ShortBatch.inSteps(decisions, bytesMax, rest -> {
            Bytes given = skipped.resultAt(rest.getFirst().position());
            return given == null ? executeAll(List.of(rest.getFirst()), bytesMax, machine) : List.of(given);
        });
    }

    /** One by one if the state machine has a context, else as a batch. */
    private List<Bytes> executeAll(
            List<Decision> decisions, long bytesMax, Function<List<Decision>, List<Bytes>> machine) {
        List<Bytes> results = own.isDeclared()
                ? ShortBatch.inSteps(decisions, bytesMax, rest -> executeOne(rest.getFirst(), machine))
                : machine.apply(decisions);
        feed.onExecuted(Holding.applied(decisions, results), results);
        return results;
    }

    private List<Bytes> executeOne(Decision decision, Function<List<Decision>, List<Bytes>> machine) {
        List<Bytes> results = new ArrayList<>(1);
        enter(decision.position(), () -> results.addAll(machine.apply(List.of(decision))));
        return results;
    }

    private void enter(long at, Runnable call) {
        CommandBoundary.reach();
        position = at;
        applying = Thread.currentThread();
        try {
            call.run();
        } finally {
            applying = null;
        }
        publishFirstDue();
    }

    private void publishFirstDue() {
        if (firstDueMillis != timers.firstDueMillis()) {
            firstDueMillis = timers.firstDueMillis();
            listener.onFirstDue();
        }
    }

    void setLatestMillis(long millis) {
        latestMillis = Math.min(millis, MILLIS_MAX);
    }

    /** Stops a replica without a version, which would miss the timers that are set from here on. */
    void announce(ContextCommand.Announce announce, long at) {
        own.require(1, "the command at position " + at);
        store(versions.with(announce.versions()));
    }

    /** Puts a version into use, or stops the replica if its state machine is older. */
    void require(int version, long at) {
        if (version > versions.inUse()) {
            own.require(version, "the command at position " + at);
            store(versions.using(version));
        }
    }

    private void store(VersionTable next) {
        versions = next;
        rows.putVersions(next, timeMillis.getAsLong());
        listener.onVersions();
    }

    /** Fires timers that are due. One may set or cancel another, so they are taken one by one. */
    void fire(int countMax, long at) {
        long now = timeMillis.getAsLong();
        for (int i = 0; i < countMax && timers.firstDueMillis() <= now; i++) {
            Bytes name = timers.takeFirst(now);
            if (name != null && !skipped.skipsTimer(at, i)) {
                lastTimer = new Step(at, i);
                enter(at, () -> ((VersionedStateMachine) state).applyGroupTimer(name.toUtf8()));
                feed.onTimer(at, name);
            }
        }
        publishFirstDue();
    }

    /**
     * Applies an upgrade of the store, and returns why it is rejected; empty bytes if it is not. For a verdict, it is a
     * step like a timer.
     */
    Bytes upgrade(Bytes content, long at) {
        Invariant.check(store != null, "position %d upgrades a store, but the state machine has none", at);
        rows.beginUpgrades(timeMillis.getAsLong());
        if (skipped.skipsTimer(at, 0)) {
            return Bytes.utf8("the group has rejected it at position " + at + "; see the logs");
        }
        lastTimer = new Step(at, 0);
        TransactionalStateMachine<?, ?, ?> stored = Objects.requireNonNull(store);
        List<String> problems = new ArrayList<>();
        enter(at, () -> stored.applyStoreUpgrade(content).ifPresent(problems::add));
        return Bytes.utf8(String.join("", problems));
    }

    // ---- snapshots ----

    /**
     * Gives the state machine its context, if it declares a version.
     *
     * @param stored the rows of the state that it starts with
     */
    void attach(Map<Bytes, Bytes> stored) {
        if (state instanceof VersionedStateMachine versioned && own.isDeclared()) {
            loading = () -> stored;
            versioned.attachGroupContext(this);
            loading = null;
        }
    }

    /** Restores the application's state, which may ask for the versions in {@code stored} meanwhile. */
    void restore(Supplier<Map<Bytes, Bytes>> stored, Restore restore) throws IOException {
        loading = stored;
        try {
            restore.run();
        } finally {
            loading = null;
        }
    }

    /** Captures the rows for a snapshot. Another thread may read the result later. */
    Supplier<Stream<Map.Entry<Bytes, Bytes>>> captureRows() {
        List<Map.Entry<Bytes, Bytes>> captured = new ArrayList<>();
        own.encode().ifPresent(row -> captured.add(Map.entry(SessionRows.WRITER_KEY, row)));
        skipped.row().ifPresent(row -> captured.add(Map.entry(SessionRows.REJECTION_KEY, row)));
        if (versions.hasBegun()) {
            captured.add(Map.entry(SessionRows.VERSIONS_KEY, versions.encode()));
        }
        List<Timer> pending = timers.copy();
        return () -> Stream.concat(captured.stream(), pending.stream().map(SessionRows::rowOf));
    }

    /** Replaces the timers and versions with stored ones. */
    void load(Map<Bytes, Bytes> stored) {
        versions = VersionTable.of(stored);
        timers.load(stored);
        skipped.load(stored);
        latestMillis = 0;
        publishFirstDue();
        listener.onVersions();
    }

    // ---- for the state machine ----

    private void checkApplying() {
        if (!Thread.currentThread().equals(applying)) {
            throw new IllegalStateException("timers and the position exist only while a command or a timer is applied");
        }
    }

    @Override
    public long position() {
        checkApplying();
        return position;
    }

    @Override
    public Instant now() {
        return Instant.ofEpochMilli(timeMillis.getAsLong());
    }

    @Override
    public boolean setTimer(String name, Duration delay) {
        long now = timeMillis.getAsLong();
        return set(Timer.after(Bytes.utf8(name), position(), millisOf(delay), now, latestMillis));
    }

    @Override
    public boolean setTimer(String name, Instant due) {
        Duration sinceEpoch = Duration.ofSeconds(due.getEpochSecond(), due.getNano());
        return set(Timer.at(Bytes.utf8(name), position(), millisOf(sinceEpoch)));
    }

    /** Rounds up, so that no timer fires early. */
    private static long millisOf(Duration duration) {
        if (duration.isNegative()) {
            return 0;
        }
        return duration.compareTo(Duration.ofMillis(MILLIS_MAX)) >= 0
                ? MILLIS_MAX
                : duration.plusMillis(1).minusNanos(1).toMillis();
    }

    /** A member without a version sets no timer, so until all have one, none may. */
    private boolean set(Timer timer) {
        if (versions.hasBegun()) {
            timers.set(timer);
        } else if (!hasWarned) {
            hasWarned = true;
            LOG.warn(
                    "the timer '{}' of position {} is not set, since not every member has declared a version; its command was accepted by a replica with older code, or the state machine says that it requires no timers",
                    timer.name().toUtf8(),
                    position);
        }
        return versions.hasBegun();
    }

    @Override
    public boolean cancelTimer(String name) {
        checkApplying();
        return timers.cancel(Bytes.utf8(name));
    }

    @Override
    public Optional<Instant> timer(String name) {
        checkApplying();
        return Optional.ofNullable(timers.get(Bytes.utf8(name)))
                .map(timer -> Instant.ofEpochMilli(timer.dueAsSeenAt(timeMillis.getAsLong())));
    }

    @Override
    public int versionInUse() {
        Supplier<Map<Bytes, Bytes>> stored = loading;
        return (stored == null ? versions : VersionTable.of(stored.get())).inUse();
    }

    @Override
    public int snapshotVersion() {
        Supplier<Map<Bytes, Bytes>> stored = loading;
        if (stored == null) {
            throw new IllegalStateException("no snapshot is being loaded");
        }
        return StateVersion.of(stored.get()).number();
    }
}
