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
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.function.IntFunction;
import java.util.function.Supplier;

/**
 * A {@link KvStore} with versions, transactions, sessions and programs. A command's version is its position, plus a
 * constant in a state that comes from a backup; see {@link RestoredState}.
 *
 * <p>{@link #apply}, {@link #applyInSteps}, {@link #skipTo}, {@link #snapshot} and {@link #restore} are called by one
 * thread at a time; queries by any thread at the same time. Exceptions of the store propagate. This class does not own
 * the store, but nothing else may write to it.
 *
 * <p>Invariant: outcomes and contents depend on the commands and their positions alone. Everything that they depend on
 * is stored atomically with the data, so they are the same after a restart, and on a store that was restored from a
 * snapshot.
 */
public final class VersionedStore {

    /**
     * A {@link KvCommand.Run} of this name upgrades the state: from then on, a put counts the size of its new value
     * towards the history's size limit, not the size of the replaced value, so it need not read the old value. Clients
     * cannot call it. It has the form of a program call because older releases would skip an unknown kind of command
     * and diverge, but they stop at a program that they lack. Propose it only once all replicas support it. With an
     * argument, it also sets the {@link TimeOffset}.
     */
    public static final ProgramId UPGRADE = new ProgramId(Programs.RESERVED_NAME, 2);

    /**
     * The maximum number of versions that one command deletes from the history once they are no longer readable.
     * Applies only before the {@link #UPGRADE}.
     */
    public static final int DELETED_PER_COMMAND = 4;

    /** {@link #applyInSteps} stores the pending changes whenever they reach this size. */
    private static final long STEP_BYTES = 4 << 20;

    private static final System.Logger LOG = System.getLogger(VersionedStore.class.getName());

    private final KvStore store;
    private final StateWriter writer;
    private final Queries queries;
    private final ProgramState programs;
    private volatile DeferredSize deferredSize = DeferredSize.NONE;
    private volatile ApplyObserver observer = ApplyObserver.NONE;
    private final List<Runnable> listeners = new CopyOnWriteArrayList<>();

    /**
     * Opens the state in a store, with the programs on the class path.
     *
     * @throws IllegalStateException if the store was not written through this class
     */
    public VersionedStore(KvStore store) {
        this(store, KeptWindow.DEFAULT);
    }

    /** Opens the state with custom limits for its history, which must be the same on every replica at all times. */
    public VersionedStore(KvStore store, KeptWindow window) {
        this(store, window, Programs.onClassPath());
    }

    /** Opens the state with custom limits for its history, and with the given programs. */
    public VersionedStore(KvStore store, KeptWindow window, Programs available) {
        this(store, window, available, HeapRegion::new);
    }

    /**
     * Keeps the history in regions that {@code memory} creates, given their size. Internal.
     *
     * @hidden
     */
    public VersionedStore(KvStore store, KeptWindow window, Programs available, IntFunction<Region> memory) {
        this.store = store;
        this.writer = new StateWriter(store, window, available, memory);
        this.queries = writer.queries();
        this.programs = writer.programs();
    }

    /** The part of the state that concerns programs, and the deadlines at which keys expire. */
    public ProgramState programs() {
        return programs;
    }

    /**
     * The reply to a part of a {@link MergedCall}, if this replica has applied it since its start, and its session has
     * made no later call. Internal.
     *
     * @hidden
     */
    public Optional<KvOutcome.Replied> recentReply(SessionCall call) {
        return writer.recentReplies().find(call);
    }

    /** The log position up to which commands are applied. */
    public long appliedPosition() {
        return store.appliedPosition();
    }

    /** The newest version. Give it to no client while the state {@link #isSuspended}. */
    public long version() {
        return writer.numbering().versionAt(store.appliedPosition());
    }

    /** Whether this is a {@link RestoredState} that is not resumed yet. */
    public boolean isSuspended() {
        return writer.numbering().isSuspended();
    }

    /**
     * Whether a version was written by a cluster from whose backup this state was restored. Internal.
     *
     * @hidden
     */
    public boolean isFromBackup(long version) {
        return isSuspended()
                ? version <= version()
                : version < writer.numbering().restoredVersion();
    }

    /**
     * Applies commands in order. Their changes and the position of the last one are stored atomically.
     *
     * @param commands with strictly increasing positions above {@link #appliedPosition}
     * @return one outcome for each, in their order
     * @throws IllegalArgumentException if the positions do not increase; nothing is applied then
     * @throws io.quorate.kv.ProgramMissingException if a command needs a program that is missing here; nothing is
     *     applied then
     * @throws IllegalStateException if the store failed before
     */
    public List<KvOutcome> apply(List<PositionedCommand> commands) {
        return apply(commands, Long.MAX_VALUE);
    }

    /**
     * As {@link #apply}, but stores the changes in several steps to bound the memory use, since even a small command
     * may delete thousands of keys or a large value. Each step stores complete commands, so a crash or a failure of the
     * store may leave only the first commands applied.
     */
    public List<KvOutcome> applyInSteps(List<PositionedCommand> commands) {
        return apply(commands, STEP_BYTES);
    }

    private List<KvOutcome> apply(List<PositionedCommand> commands, long stepBytes) {
        writer.requireApplicable(commands);
        List<KvOutcome> outcomes = new ArrayList<>(commands.size());
        Iterator<PositionedCommand> rest = commands.iterator();
        while (rest.hasNext()) {
            writer.applyStep(rest, stepBytes, outcomes, observer);
            programs.events().deliver();
            notifyListeners();
        }
        return outcomes;
    }

    /** The number of versions that are too old to be read, but are still stored. Each command deletes a few of them. */
    public int outdated() {
        return writer.outdated();
    }

    /**
     * Tries a command on the current state, without changing anything. Internal.
     *
     * @hidden
     */
    public SpaceForecast tryOut(KvCommand command) {
        return queries.read(state -> command.action()
                .dispatch(new CommandTrial(state, programs.available(), timeOffset(), command.timeMillis())));
    }

    /**
     * The history as of the last {@link #apply}. Internal.
     *
     * @hidden
     */
    public HistoryExtent historyExtent() {
        return writer.historyExtent();
    }

    /** Whether the {@link #UPGRADE} was applied. */
    public boolean isUpgraded() {
        return writer.isUpgraded();
    }

    /** The group's time, in milliseconds since 1970; 0 if no command was applied. */
    public long timeMillis() {
        return programs.deadlines().timeMillis();
    }

    /** How far the group's time is ahead of Unix time. */
    public TimeOffset timeOffset() {
        return writer.timeOffset();
    }

    /** Statistics as of the last {@link #apply}, with the current size. */
    public KvStatistics stats() {
        StoreSize size = isUpgraded() ? sizeOf(this::deferredSize) : StoreSize.NONE;
        for (String family : columnFamilies()) {
            size = size.plus(sizeOf(() -> store.size(family)));
        }
        return writer.statistics().withSize(new StoreSize(Math.max(0, size.keys()), Math.max(0, size.bytes())));
    }

    /**
     * The size of all current keys and values, those of programs included, as far as {@link #countData} has counted
     * them. Only the newest writes are estimated. Internal.
     *
     * @hidden
     */
    public long dataBytes() {
        return Math.max(0, writer.size().bytes() + deferredBytes());
    }

    /**
     * Counts some more of the keys for {@link #dataBytes}, and returns whether all are counted. From the first call on,
     * each write keeps that size current, at the cost of a read. Internal.
     *
     * @hidden
     */
    public boolean countData() throws InterruptedException {
        return writer.size().countMore();
    }

    /**
     * The part of {@link #dataBytes} that is exact. Never blocks. Internal.
     *
     * @hidden
     */
    public long countedBytes() {
        return writer.size().bytes();
    }

    /**
     * Ends what {@link #countData} has begun. Internal.
     *
     * @hidden
     */
    public void stopCountingData() {
        writer.size().forget();
    }

    /**
     * Roughly {@link #dataBytes}, from the store's estimates, which lag deletions. Internal.
     *
     * @hidden
     */
    public long estimateDataBytes() {
        long bytes = deferredBytes();
        for (String family : store.columnFamilies()) {
            bytes += family.equals(Layout.FAMILY)
                    ? 0
                    : sizeOf(() -> store.size(family)).bytes();
        }
        return Math.max(0, bytes);
    }

    /**
     * The bytes written since the opening. The data has grown by no more. Internal.
     *
     * @hidden
     */
    public long writtenBytes() {
        return writer.writtenBytes();
    }

    /**
     * The puts and deletes that commands have handed to the store since the opening, and the size of their keys and
     * values, by the names of a node's counters. Internal.
     *
     * @hidden
     */
    public Map<String, Long> counters() {
        return writer.counters();
    }

    private long deferredBytes() {
        return isUpgraded() ? sizeOf(this::deferredSize).bytes() : 0;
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

    /** Advances {@link #appliedPosition} over positions that have no commands; see {@link KvStore#skipTo}. */
    public void skipTo(long position) {
        store.skipTo(position);
    }

    /**
     * The current value of a key.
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
     * @throws KvException with {@link KvError.UnknownColumnFamily}, {@link KvError.VersionTooOld} or
     *     {@link KvError.VersionAhead}
     */
    public Optional<Bytes> get(String columnFamily, Bytes key, long version) {
        requireVisible(columnFamily);
        return queries.read(state -> state.at(columnFamily, version).get(key));
    }

    /**
     * Reads a range of the current state, up to the limits of a {@link io.quorate.kv.RangePage}.
     *
     * @throws KvException with {@link KvError.UnknownColumnFamily}
     */
    public RangeResult range(RangeQuery query) {
        requireVisible(query.columnFamily());
        return queries.read(state -> state.present(query.columnFamily()).range(query));
    }

    /**
     * Reads a range as it was at a version.
     *
     * @throws KvException with {@link KvError.UnknownColumnFamily}, {@link KvError.VersionTooOld} or
     *     {@link KvError.VersionAhead}
     */
    public RangeResult range(RangeQuery query, long version) {
        requireVisible(query.columnFamily());
        return queries.read(state -> state.at(query.columnFamily(), version).range(query));
    }

    /**
     * Pins the state at a version that was applied, for later queries; empty if this kind of store cannot pin states.
     *
     * @param readers runs the queries of the pinned version
     */
    public Optional<HeldVersion> hold(long version, Executor readers) {
        return queries.hold(version, readers);
    }

    /**
     * Reads one page of changes. The changes are the same on every replica that has applied them. If the query's first
     * version does not exist yet, the page is empty.
     *
     * @throws KvException with {@link KvError.VersionTooOld} if the state before the first version is no longer kept;
     *     with {@link KvError.UnknownColumnFamily} if the column family did not exist then, or does not exist now
     */
    public ChangePage changes(ChangeQuery query) {
        requireVisible(query.columnFamily());
        return queries.read(state -> ChangeReader.read(state, query));
    }

    /**
     * As {@link #changes}, for a watch that keeps up: all changes up to the newest version, from what the applying
     * thread has left in memory. Empty if that takes more than a page, or a read of the store, or if the query fails.
     * Never blocks. Internal.
     *
     * @hidden
     */
    public Optional<ChangePage> appliedChanges(ChangeQuery query) {
        return ColumnFamilies.isHidden(query.columnFamily())
                ? Optional.empty()
                : queries.appliedChanges(query, writer.statistics().oldestVersion());
    }

    /**
     * Adds a listener, which the applying thread calls after each {@link #apply} and {@link #restore}, so it must
     * return quickly. Exceptions that it throws are logged and ignored.
     */
    public void addListener(Runnable listener) {
        listeners.add(listener);
    }

    /**
     * As {@link #addListener(Runnable)}, but only after a write of a key with this prefix, and after a
     * {@link #restore}. Dropping the column family writes no key. Internal.
     *
     * @hidden
     */
    public void addListener(String columnFamily, Bytes prefix, Runnable listener) {
        WatchedPrefix watched = new WatchedPrefix(columnFamily, prefix);
        addListener(() -> {
            if (watched.takeChange()) {
                listener.run();
            }
        });
        writer.watch(watched);
    }

    /**
     * Replaces the observer of the applying thread. Internal.
     *
     * @hidden
     */
    public void setObserver(ApplyObserver newObserver) {
        observer = newObserver;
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

    /** The digest of the complete state: data, history and sessions. Reads all data. */
    public StateDigest digest() {
        return store.digest();
    }

    /**
     * The current state, to be written as a snapshot; see {@link KvStore#snapshot}. It contains everything that the
     * outcomes of later commands depend on.
     */
    public StateSnapshot snapshot() {
        return store.snapshot();
    }

    /**
     * The current state, for reading only, as {@link KvStore#view} returns it. It contains everything that the outcomes
     * of later commands depend on.
     */
    public StateSnapshot view() {
        return store.view();
    }

    /** Replaces the complete state by a snapshot, as {@link KvStore#restore} does. */
    public void restore(long position, InputStream in) throws IOException {
        writer.restore(position, in);
        programs.events().reportGap(version());
        notifyListeners();
    }

    /** The changes are already stored, so a listener that fails is only logged. */
    private void notifyListeners() {
        for (Runnable listener : listeners) {
            try {
                listener.run();
            } catch (RuntimeException e) {
                LOG.log(System.Logger.Level.ERROR, "a listener of the store failed", e);
            }
        }
    }
}
