package io.quorate.kv.state;

import io.quorate.api.Bytes;
import io.quorate.kv.KvCommand;
import io.quorate.kv.KvError;
import io.quorate.kv.KvException;
import io.quorate.kv.KvOutcome;
import io.quorate.kv.KvStatistics;
import io.quorate.kv.KvStore;
import io.quorate.kv.KvView;
import io.quorate.kv.PositionedCommand;
import io.quorate.kv.SessionCall;
import io.quorate.kv.StoreSize;
import io.quorate.kv.program.Programs;
import java.io.IOException;
import java.io.InputStream;
import java.nio.BufferUnderflowException;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.IntFunction;

/**
 * The write side of a {@link VersionedStore}: executes commands, stores their changes, and keeps the in-memory part of
 * the state in step with the store.
 *
 * <p>Only the applying thread calls the methods that change the state. Any thread may call the accessors.
 */
final class StateWriter {

    private final KvStore store;
    private final ExactSize size;
    private final Families families = new Families();
    private final Sessions sessions = new Sessions();
    private final VersionHistory history;
    private final Transactions transactions;
    private final ProgramState programs;
    private final MergedRunner merged;
    private final Queries queries;
    private final AtomicLong writtenBytes = new AtomicLong();
    private final AtomicLong storedRows = new AtomicLong();
    private final AtomicLong storedRowBytes = new AtomicLong();

    private volatile KvStatistics statistics;
    private volatile HistoryExtent historyExtent;
    private volatile int outdated;
    private volatile boolean upgraded;
    private TimeOffset timeOffset = TimeOffset.NONE;

    /**
     * The copy of {@link #timeOffset} that other threads read. When a command changes the offset, the group's time is
     * made visible to them first, so that they never combine the new offset with a time from before that command.
     */
    private volatile TimeOffset publishedOffset = TimeOffset.NONE;

    /** The numbering of the stored state, for other threads. */
    private volatile Numbering publishedNumbering = Numbering.NEVER_RESTORED;

    private long committed;
    private long aborted;

    /** False while the in-memory state may be ahead of the store. It stays false after a failure. */
    private boolean isInSync = true;

    /** Whether {@link Layout#FAMILY} exists. The first command creates it. */
    private boolean hasStateFamily;

    /** Loads the state of a store. */
    StateWriter(KvStore store, KeptWindow window, Programs available, IntFunction<Region> memory) {
        this.store = store;
        this.size = new ExactSize(store);
        this.history = new VersionHistory(window, families, store, memory);
        this.queries = new Queries(store, history, families);
        Tables tables = new Tables();
        this.transactions = new Transactions(history, tables, families);
        this.programs = new ProgramState(store, queries, available, tables, transactions);
        this.merged = new MergedRunner(sessions, programs);
        store.read(this::load);
        publishStatistics();
    }

    private Meta load(KvView view) {
        try {
            return loadRecords(view);
        } catch (BufferUnderflowException | IndexOutOfBoundsException | IllegalArgumentException | KvException e) {
            throw new IllegalStateException("a record of the state is damaged: " + e, e);
        }
    }

    private Meta loadRecords(KvView view) {
        Meta meta = StateRecords.meta(view);
        TreeMap<String, Long> stored = StateRecords.families(view);
        families.reset(stored);
        StateRecords.requireVersioned(view, stored);
        for (long created : stored.values()) {
            StateInvariant.check(
                    created <= meta.numbering().versionAt(view.position()),
                    "version %d has created a column family, but the store is at position %d",
                    created,
                    view.position());
        }
        hasStateFamily = StateRecords.exist(view);
        history.load(view);
        sessions.load(view, meta.nowMillis());
        programs.load(view);
        programs.setRestoredVersion(meta.numbering().restoredVersion());
        setTimeOffset(StateRecords.timeOffset(view));
        publishedOffset = timeOffset;
        StateInvariant.check(
                meta.hasPrograms() == !programs.used().isEmpty(),
                "the metadata of the state disagrees with its %d records of programs",
                programs.used().size());
        programs.publish(meta.nowMillis());
        return meta;
    }

    private void setTimeOffset(TimeOffset offset) {
        timeOffset = offset;
        programs.setTimeOffset(offset.millis());
    }

    /** Checks a whole batch before any of it is applied; see {@link VersionedStore#apply}. */
    void requireApplicable(List<PositionedCommand> commands) {
        requireInSync();
        long last = store.appliedPosition();
        for (PositionedCommand command : commands) {
            if (command.position() <= last) {
                throw new IllegalArgumentException("position " + command.position() + " is not above " + last);
            }
            last = command.position();
        }
        commands.forEach(programs::requireAvailable);
    }

    private void requireInSync() {
        if (!isInSync) {
            throw new IllegalStateException("the store failed; nothing is applied until it is opened again");
        }
    }

    /**
     * Executes commands until their changes reach {@code stepBytes}, and stores these changes atomically.
     *
     * @param outcomes receives one outcome for each command that was taken
     */
    void applyStep(
            Iterator<PositionedCommand> commands, long stepBytes, List<KvOutcome> outcomes, ApplyObserver observer) {
        observer.onBegin();
        isInSync = false;
        Changes changes = new Changes(store, families, history);
        while (commands.hasNext() && changes.heldBytes() < stepBytes) {
            PositionedCommand command = commands.next();
            changes.moveTo(command.position());
            if (!hasStateFamily) {
                hasStateFamily = true;
                changes.createFamily(Layout.FAMILY);
            }
            KvOutcome outcome = apply(command, changes);
            outcomes.add(outcome);
            observer.onApplied(command.position(), command.command(), outcome);
        }
        sessions.finishBatch(changes);
        history.finish(sessions.nowMillis(), !programs.used().isEmpty(), changes);
        store(changes);
        history.stored();
        programs.publish(sessions.nowMillis());
        isInSync = true;
        publishStatistics();
        publishedOffset = timeOffset;
        observer.onStored();
    }

    private KvOutcome apply(PositionedCommand positioned, Changes changes) {
        KvCommand command = positioned.command();
        if (history.numbering().isSuspended()) {
            OptionalLong nowMillis = RestoredState.resumeMillis(command.action());
            if (nowMillis.isEmpty()) {
                return new KvOutcome.Rejected(RestoredState.SUSPENDED);
            }
            resume(positioned.position(), nowMillis.getAsLong());
        }
        return execute(history.numbering().versionAt(positioned.position()), command, changes);
    }

    private void resume(long position, long nowMillis) {
        long savedMillis = sessions.nowMillis() - timeOffset.millis();
        Numbering resumed = history.numbering().resumed(position, savedMillis, nowMillis);
        history.resume(resumed);
        programs.setRestoredVersion(resumed.restoredVersion());
    }

    private KvOutcome execute(long version, KvCommand command, Changes changes) {
        history.advance(version, changes);
        sessions.advance(command.timeMillis(), changes);
        Execution execution = new Execution(version, changes);
        if (command.session().isEmpty()) {
            return command.action().dispatch(execution);
        }
        SessionCall call = command.session().get();
        Optional<KvOutcome> known = sessions.begin(call, changes);
        if (known.isPresent()) {
            return known.get();
        }
        KvOutcome outcome = command.action().dispatch(execution);
        if (!BoundedCall.isExceeded(outcome)) {
            sessions.finish(call, outcome, changes);
        }
        return outcome;
    }

    /** Executes the action of a command at its version. */
    private final class Execution implements KvCommand.Action.Handler<KvOutcome> {
        private final long version;
        private final Changes changes;

        Execution(long version, Changes changes) {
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
            if (run.program().equals(VersionedStore.UPGRADE)) {
                return upgrade(run.arguments());
            }
            if (RestoredState.resumeMillis(run).isPresent()) {
                return new KvOutcome.Done(version);
            }
            BoundedCall bounded = BoundedCall.decode(run).orElse(null);
            if (bounded == null) {
                return call(run, Long.MAX_VALUE);
            }
            programs.record(new ProgramUse(BoundedCall.ID, run.members()), changes);
            return call(bounded.call(), bounded.growthBytesMax());
        }

        private KvOutcome call(KvCommand.Run run, long growthBytesMax) {
            return run.program().equals(MergedCall.ID)
                    ? merged.run(version, run, growthBytesMax, changes)
                    : programs.run(version, run, growthBytesMax, sessions.nowMillis(), changes);
        }

        /** Executes {@link VersionedStore#UPGRADE}, and sets the time offset if an argument holds one. */
        private KvOutcome upgrade(List<Bytes> arguments) {
            if (!arguments.isEmpty()) {
                Optional<TimeOffset> offset = TimeOffset.decode(arguments.get(0));
                if (offset.isEmpty()) {
                    return new KvOutcome.Rejected(new KvError.Invalid("the time offset is malformed"));
                }
                changes.put(Layout.TIME_OFFSET, offset.get().encode());
                setTimeOffset(offset.get());
            }
            history.upgrade(changes);
            return new KvOutcome.Done(version);
        }

        @Override
        public KvOutcome onTick(KvCommand.Tick tick) {
            return programs.expire(version, sessions.nowMillis(), changes);
        }
    }

    private void store(Changes changes) {
        List<KvOutcome> outcomes = size.apply(changes.operations());
        writtenBytes.addAndGet(changes.heldBytes());
        storedRows.addAndGet(changes.rows());
        storedRowBytes.addAndGet(changes.rowBytes());
        StateInvariant.check(
                outcomes.size() == changes.operations().size(),
                "the store returns %d outcomes for %d operations",
                outcomes.size(),
                changes.operations().size());
        for (KvOutcome outcome : outcomes) {
            if (outcome instanceof KvOutcome.Rejected rejected) {
                throw new IllegalStateException("the store rejects an operation that was checked: "
                        + rejected.error().message());
            }
        }
        checkStoredPosition(changes.position());
    }

    private void checkStoredPosition(long expected) {
        long stored = store.appliedPosition();
        StateInvariant.check(stored == expected, "the store is at position %d instead of %d", stored, expected);
    }

    /** As {@link KvStore#restore}. */
    void restore(long position, InputStream in) throws IOException {
        requireInSync();
        queries.restoreBegins();
        try {
            size.restore(position, in);
        } catch (IOException | RuntimeException e) {
            queries.restoreEnded();
            throw e;
        }
        queries.restored();
        isInSync = false;
        checkStoredPosition(position);
        store.read(this::load);
        queries.restoreEnded();
        isInSync = true;
        publishStatistics();
    }

    private void publishStatistics() {
        outdated = history.outdated();
        upgraded = history.isUpgraded();
        publishedNumbering = history.numbering();
        historyExtent = history.extent(publishedNumbering.versionAt(store.appliedPosition()));
        statistics = new KvStatistics(
                publishedNumbering.versionAt(store.appliedPosition()),
                history.oldest(),
                history.size(),
                history.keptWeight(),
                history.writes(),
                sessions.size(),
                sessions.nowMillis() - timeOffset.millis(),
                StoreSize.NONE,
                committed,
                aborted);
    }

    void watch(WatchedPrefix prefix) {
        history.watch(prefix);
    }

    RecentReplies recentReplies() {
        return sessions.recent();
    }

    ExactSize size() {
        return size;
    }

    long writtenBytes() {
        return writtenBytes.get();
    }

    Map<String, Long> counters() {
        return Map.of("rows_stored", storedRows.get(), "row_bytes_stored", storedRowBytes.get());
    }

    Queries queries() {
        return queries;
    }

    ProgramState programs() {
        return programs;
    }

    /** The statistics as of the last {@link #applyStep}, without the size of the store. */
    KvStatistics statistics() {
        return statistics;
    }

    /**
     * The number of versions that are too old to be read, but are still stored; see {@link VersionedStore#outdated}.
     */
    int outdated() {
        return outdated;
    }

    HistoryExtent historyExtent() {
        return historyExtent;
    }

    Numbering numbering() {
        return publishedNumbering;
    }

    TimeOffset timeOffset() {
        return publishedOffset;
    }

    boolean isUpgraded() {
        return upgraded;
    }
}
