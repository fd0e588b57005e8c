package io.quorate.kv.state;

import io.quorate.api.Bytes;
import io.quorate.api.ConsensusException;
import io.quorate.api.StateSnapshot;
import io.quorate.kv.ChangePage;
import io.quorate.kv.ChangeQuery;
import io.quorate.kv.ColumnFamilies;
import io.quorate.kv.HeldVersion;
import io.quorate.kv.KvCommand;
import io.quorate.kv.KvError;
import io.quorate.kv.KvException;
import io.quorate.kv.KvOutcome;
import io.quorate.kv.KvStatistics;
import io.quorate.kv.KvStore;
import io.quorate.kv.KvView;
import io.quorate.kv.PositionedCommand;
import io.quorate.kv.ProgramId;
import io.quorate.kv.RangeQuery;
import io.quorate.kv.RangeResult;
import io.quorate.kv.SessionCall;
import io.quorate.kv.StateDigest;
import io.quorate.kv.StoreSize;
import io.quorate.kv.program.Programs;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.function.Supplier;

/**
 * A {@link KvStore} with versions, transactions, sessions and programs. A command's version is its
 * position.
 *
 * <p>{@link #apply}, {@link #applyInSteps}, {@link #skipTo}, {@link #snapshot} and {@link #restore}
 * are called by one thread at a time; queries by any thread at the same time. Exceptions of the
 * store are passed on. It does not own the store, but nothing else may write to it.
 *
 * <p>Invariant: outcomes and contents depend on the commands and their positions alone. Everything
 * that decides about them is written to the store in one step with the data, so they are the same
 * after a restart, and on a store that was restored from a snapshot.
 */
public final class VersionedStore {

    /**
     * A {@link KvCommand.Run} of this name upgrades the state: from then on the window weighs a put
     * by its own value, so a write needs no read. It is no program that clients can call. It has
     * that form since an older build stops at a program that it lacks, where it would skip a new
     * kind of command. Propose it only once all replicas know it.
     */
    public static final ProgramId UPGRADE = new ProgramId(Programs.RESERVED_NAME, 2);

    /** The most outdated versions that one command deletes before the {@link #UPGRADE}. */
    public static final int DELETED_PER_COMMAND = 4;

    /** The size of changes at which a step of {@link #applyInSteps} ends. */
    private static final long STEP_BYTES = 4 << 20;

    private static final System.Logger LOG = System.getLogger(VersionedStore.class.getName());

    private final KvStore store;
    private final VersionHistory history;
    private final Sessions sessions = new Sessions();
    private final Transactions transactions;
    private final ProgramState programs;
    private final Families families = new Families();
    private final Queries queries;
    private volatile KvStatistics stats;
    private volatile int outdated;

    private volatile boolean upgraded;
    private volatile DeferredSize deferredSize = DeferredSize.NONE;

    private long committed;
    private long aborted;

    /** False while the memory may be ahead of the store. */
    private boolean whole = true;

    private boolean established;
    private final List<Runnable> listeners = new CopyOnWriteArrayList<>();

    /**
     * Opens the state in a store, with the programs on the class path.
     *
     * @throws IllegalStateException if something else wrote it
     */
    public VersionedStore(KvStore store) {
        this(store, KeptWindow.DEFAULT);
    }

    /** The same with another window, which has to be the same on every replica, always. */
    public VersionedStore(KvStore store, KeptWindow window) {
        this(store, window, Programs.onClassPath());
    }

    /** The same with the given programs. */
    public VersionedStore(KvStore store, KeptWindow window, Programs available) {
        this.store = store;
        this.history = new VersionHistory(window, families, store);
        this.queries = new Queries(store, history, families);
        Tables tables = new Tables();
        this.transactions = new Transactions(history, tables, families);
        this.programs = new ProgramState(queries, available, tables, transactions);
        load();
        this.stats = statsOfNow();
    }

    private void load() {
        store.read(
                view -> {
                    Meta meta = StateRecords.meta(view);
                    families.reset(StateRecords.families(view));
                    StateRecords.requireOurs(view, StateRecords.families(view));
                    established = StateRecords.exist(view);
                    history.load(view);
                    sessions.reset(meta.nowMillis());
                    programs.load(view);
                    programs.publish(meta.nowMillis());
                    if (established) {
                        loadSessions(view);
                    }
                    return meta;
                });
    }

    private void loadSessions(KvView view) {
        StateRecords.forEach(
                view, Layout.SESSIONS, (key, value) -> sessions.load(Layout.number(key, 0), value));
        StateRecords.forEach(
                view,
                Layout.OUTCOMES,
                (key, value) ->
                        sessions.loadOutcome(
                                Layout.number(key, 0), Layout.number(key, Long.BYTES), value));
    }

    /** The programs and deadlines. */
    public ProgramState programs() {
        return programs;
    }

    /** The newest version. */
    public long appliedPosition() {
        return store.appliedPosition();
    }

    /**
     * Applies commands in order, all in one step together with the position of the last one.
     *
     * @param commands with strictly increasing positions above {@link #appliedPosition}
     * @return one outcome for each, in their order
     * @throws IllegalArgumentException if the positions do not increase; nothing is applied then
     * @throws io.quorate.kv.ProgramMissingException if a command needs a program that is missing
     *     here; nothing is applied then
     * @throws IllegalStateException if the store failed before
     */
    public List<KvOutcome> apply(List<PositionedCommand> commands) {
        return apply(commands, Long.MAX_VALUE);
    }

    /**
     * As {@link #apply}, but in bounded memory: a small command may delete thousands of keys or a
     * large value. Each step stores whole commands, so a crash or a failure of the store may leave
     * only the first commands applied.
     */
    public List<KvOutcome> applyInSteps(List<PositionedCommand> commands) {
        return apply(commands, STEP_BYTES);
    }

    private List<KvOutcome> apply(List<PositionedCommand> commands, long stepBytes) {
        requireWhole();
        requireIncreasing(commands);
        commands.forEach(programs::requireAvailable);
        List<KvOutcome> outcomes = new ArrayList<>(commands.size());
        Iterator<PositionedCommand> rest = commands.iterator();
        while (rest.hasNext()) {
            applyStep(rest, stepBytes, outcomes);
        }
        return outcomes;
    }

    private void applyStep(
            Iterator<PositionedCommand> rest, long stepBytes, List<KvOutcome> outcomes) {
        whole = false;
        Changes changes = new Changes(store, families, history);
        while (rest.hasNext() && changes.heldBytes() < stepBytes) {
            PositionedCommand command = rest.next();
            changes.moveTo(command.position());
            establish(changes);
            outcomes.add(apply(command.position(), command.command(), changes));
        }
        history.finish(sessions.nowMillis(), !programs.used().isEmpty(), changes);
        store(changes);
        history.stored();
        programs.publish(sessions.nowMillis());
        whole = true;
        stats = statsOfNow();
        tellListeners();
    }

    private void requireWhole() {
        if (!whole) {
            throw new IllegalStateException(
                    "the store failed; nothing is applied until it is opened again");
        }
    }

    private void requireIncreasing(List<PositionedCommand> commands) {
        long last = store.appliedPosition();
        for (PositionedCommand command : commands) {
            if (command.position() <= last) {
                throw new IllegalArgumentException(
                        "position " + command.position() + " is not above " + last);
            }
            last = command.position();
        }
    }

    private void establish(Changes changes) {
        if (!established) {
            established = true;
            changes.createFamily(Layout.FAMILY);
        }
    }

    private KvOutcome apply(long version, KvCommand command, Changes changes) {
        history.advance(version, changes);
        sessions.advance(command.timeMillis(), changes);
        Performer performer = new Performer(version, changes);
        if (command.session().isEmpty()) {
            return command.action().dispatch(performer);
        }
        SessionCall call = command.session().get();
        Optional<KvOutcome> known = sessions.begin(call, changes);
        if (known.isPresent()) {
            return known.get();
        }
        KvOutcome outcome = command.action().dispatch(performer);
        sessions.finish(call, outcome, changes);
        return outcome;
    }

    /** Performs the action of a command at its version. */
    private final class Performer implements KvCommand.Action.Handler<KvOutcome> {
        private final long version;
        private final Changes changes;

        Performer(long version, Changes changes) {
            this.version = version;
            this.changes = changes;
        }

        @Override
        public KvOutcome onWrite(KvCommand.Write write) {
            return transactions.write(version, write.operation(), changes);
        }

        @Override
        public KvOutcome onCommit(KvCommand.Commit commit) {
            KvOutcome outcome = transactions.commit(version, commit.transaction(), changes);
            if (outcome instanceof KvOutcome.Done) {
                committed++;
            } else {
                aborted++;
            }
            return outcome;
        }

        @Override
        public KvOutcome onOpenSession(KvCommand.OpenSession open) {
            return sessions.open(version, open.leaseMillis(), changes);
        }

        @Override
        public KvOutcome onEndSession(KvCommand.EndSession end) {
            sessions.end(end.session(), changes);
            return new KvOutcome.Done(version);
        }

        @Override
        public KvOutcome onRun(KvCommand.Run run) {
            if (run.program().equals(UPGRADE)) {
                history.upgrade(changes);
                return new KvOutcome.Done(version);
            }
            return programs.run(version, run, sessions.nowMillis(), changes);
        }

        @Override
        public KvOutcome onTick(KvCommand.Tick tick) {
            return programs.tick(version, sessions.nowMillis(), changes);
        }
    }

    private void store(Changes changes) {
        for (KvOutcome outcome : store.apply(changes.operations())) {
            if (outcome instanceof KvOutcome.Rejected rejected) {
                throw new IllegalStateException(
                        "the store rejects what was checked: " + rejected.error().message());
            }
        }
    }

    private KvStatistics statsOfNow() {
        outdated = history.outdated();
        upgraded = history.isUpgraded();
        return new KvStatistics(
                store.appliedPosition(),
                history.oldest(),
                history.size(),
                history.keptWeight(),
                history.writes(),
                sessions.size(),
                sessions.nowMillis(),
                StoreSize.NONE,
                committed,
                aborted);
    }

    /**
     * The number of unreadable versions that are still stored. Each command deletes a few of them.
     */
    public int outdated() {
        return outdated;
    }

    /** Whether the {@link #UPGRADE} was applied. */
    public boolean isUpgraded() {
        return upgraded;
    }

    /** The group's time, in milliseconds since 1970; 0 if no command was applied. */
    public long timeMillis() {
        return stats.timeMillis();
    }

    /** Figures about the state, as of the last {@link #apply}; its size as of now. */
    public KvStatistics stats() {
        StoreSize size = upgraded ? sizeOf(this::deferredSize) : StoreSize.NONE;
        for (String family : columnFamilies()) {
            size = size.plus(sizeOf(() -> store.size(family)));
        }
        return stats.withSize(new StoreSize(Math.max(0, size.keys()), Math.max(0, size.bytes())));
    }

    private StoreSize deferredSize() {
        DeferredSize counted = queries.read(deferredSize::in);
        deferredSize = counted;
        return counted.size();
    }

    private static StoreSize sizeOf(Supplier<StoreSize> part) {
        try {
            return part.get();
        } catch (KvException | ConsensusException gone) {
            // The family was dropped in the meantime, or the store was closed.
            return StoreSize.NONE;
        }
    }

    /** As {@link KvStore#skipTo}. */
    public void skipTo(long position) {
        store.skipTo(position);
    }

    /**
     * The value of a key, now.
     *
     * @throws KvException with {@link KvError.UnknownColumnFamily}
     */
    public Optional<Bytes> get(String columnFamily, Bytes key) {
        requireVisible(columnFamily);
        return queries.get(columnFamily, key);
    }

    /**
     * The value that a key had at a version.
     *
     * @throws KvException with {@link KvError.UnknownColumnFamily}, {@link KvError.VersionTooOld}
     *     or {@link KvError.VersionAhead}
     */
    public Optional<Bytes> get(String columnFamily, Bytes key, long version) {
        requireVisible(columnFamily);
        return queries.read(state -> state.at(columnFamily, version).get(key));
    }

    /**
     * A part of a column family, now: no more than a {@link io.quorate.kv.RangePage} takes.
     *
     * @throws KvException with {@link KvError.UnknownColumnFamily}
     */
    public RangeResult range(RangeQuery query) {
        requireVisible(query.columnFamily());
        return queries.read(state -> state.present(query.columnFamily()).range(query));
    }

    /**
     * A part of a column family as it was at a version.
     *
     * @throws KvException with {@link KvError.UnknownColumnFamily}, {@link KvError.VersionTooOld}
     *     or {@link KvError.VersionAhead}
     */
    public RangeResult range(RangeQuery query, long version) {
        requireVisible(query.columnFamily());
        return queries.read(state -> state.at(query.columnFamily(), version).range(query));
    }

    /**
     * Holds a version that was applied; empty if this kind of store does not support it.
     *
     * @param readers runs its queries
     */
    public Optional<HeldVersion> hold(long version, Executor readers) {
        return queries.hold(version, readers);
    }

    /**
     * The changes, a page at a time: the same on every replica that has applied them. A first
     * version that does not exist yet gives an empty page.
     *
     * @throws KvException with {@link KvError.VersionTooOld} if the state before the first version
     *     is no longer kept; with {@link KvError.UnknownColumnFamily} if the column family did not
     *     exist then, or does not exist now
     */
    public ChangePage changes(ChangeQuery query) {
        requireVisible(query.columnFamily());
        return queries.read(state -> new ChangeReader(state, query).read());
    }

    /**
     * Adds a listener, which is called after each {@link #apply} and {@link #restore} by their
     * thread, and so must be quick. Exceptions that it throws are logged and ignored.
     */
    public void addListener(Runnable listener) {
        listeners.add(listener);
    }

    private static void requireVisible(String columnFamily) {
        if (ColumnFamilies.isHidden(columnFamily)) {
            throw new KvException(new KvError.UnknownColumnFamily(columnFamily));
        }
    }

    /** The names of the column families, in alphabetical order. */
    public List<String> columnFamilies() {
        List<String> names = new ArrayList<>(store.columnFamilies());
        names.removeIf(ColumnFamilies::isHidden);
        return names;
    }

    /** A fingerprint of the whole state: data, history and sessions. Reads all data. */
    public StateDigest digest() {
        return store.digest();
    }

    /** As {@link KvStore#snapshot}; contains everything that outcomes depend on. */
    public StateSnapshot snapshot() {
        return store.snapshot();
    }

    /** As {@link KvStore#view}; contains everything that outcomes depend on. */
    public StateSnapshot view() {
        return store.view();
    }

    /** As {@link KvStore#restore}. */
    public void restore(long position, InputStream in) throws IOException {
        requireWhole();
        queries.restoreBegins();
        try {
            store.restore(position, in);
        } catch (IOException | RuntimeException e) {
            queries.restoreEnded();
            throw e;
        }
        queries.restored();
        whole = false;
        load();
        queries.restoreEnded();
        whole = true;
        stats = statsOfNow();
        tellListeners();
    }

    /** The state is applied already: a listener that fails changes nothing. */
    private void tellListeners() {
        for (Runnable listener : listeners) {
            try {
                listener.run();
            } catch (RuntimeException e) {
                LOG.log(System.Logger.Level.ERROR, "a listener of the store failed", e);
            }
        }
    }
}
