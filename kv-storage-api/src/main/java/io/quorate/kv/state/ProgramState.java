package io.quorate.kv.state;

import io.quorate.api.Bytes;
import io.quorate.kv.KvCommand;
import io.quorate.kv.KvException;
import io.quorate.kv.KvLimits;
import io.quorate.kv.KvOutcome;
import io.quorate.kv.KvStore;
import io.quorate.kv.KvView;
import io.quorate.kv.PositionedCommand;
import io.quorate.kv.ProgramCall;
import io.quorate.kv.ProgramId;
import io.quorate.kv.ProgramMissingException;
import io.quorate.kv.program.CallLimits;
import io.quorate.kv.program.Keyspace;
import io.quorate.kv.program.ProgramListener;
import io.quorate.kv.program.Programs;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * The programs and deadlines of a {@link VersionedStore}. Any thread may call the public methods.
 *
 * <p>Some methods take {@code nodeMillis}, the node's estimate of the group's time. They throw an
 * {@link OverdueException} if a key that they read has expired by that time, and is not deleted yet. Pass 0 to disable
 * that check.
 */
public final class ProgramState {

    private final Queries queries;
    private final Tables tables;
    private final WakeTimes wakeTimes = new WakeTimes();
    private final ProgramEvents events;
    private final RunFactory runs = new RunFactory();
    private final ProgramVersions versions;
    private final ExpiredKeys expiredKeys;
    private final ProgramRunner runner;
    private final ProgramQueries programQueries;

    private volatile Map<String, Long> storedWakeTimes = Map.of();
    private volatile Deadlines deadlines = new Deadlines(0, Keyspace.NEVER, Keyspace.NEVER);

    ProgramState(KvStore store, Queries queries, Programs available, Tables tables, Transactions transactions) {
        this.events = new ProgramEvents(store);
        this.queries = queries;
        this.tables = tables;
        this.versions = new ProgramVersions(available);
        this.expiredKeys = new ExpiredKeys(versions, runs, transactions, tables, events);
        this.runner = new ProgramRunner(versions, runs, transactions, expiredKeys, wakeTimes, events);
        this.programQueries = new ProgramQueries(queries, versions, runs, events);
    }

    void load(KvView view) {
        tables.load(view);
        wakeTimes.load(view);
        versions.load(view);
    }

    void setRestoredVersion(long version) {
        runs.setRestoredVersion(version);
    }

    void setTimeOffset(long millis) {
        runs.setTimeOffset(millis);
    }

    /**
     * Sets the function that maps a program's name to the program version that a call would run now, if that is known.
     * This lets queries use a new version as soon as all members have it, instead of only after a command has called
     * that version.
     */
    public void setNextVersions(Function<String, Optional<ProgramId>> byName) {
        programQueries.setNextVersions(byName);
    }

    /**
     * Sets the limits of queries. Internal.
     *
     * @hidden
     */
    public void setQueryLimits(CallLimits limits) {
        programQueries.setLimits(limits);
    }

    /**
     * The version of the call of a program that is being applied; 0 if there is none. Internal.
     *
     * @hidden
     */
    public long runningCall() {
        return runner.runningVersion();
    }

    /** The programs that this node has. */
    public Programs available() {
        return versions.available();
    }

    /**
     * The programs that the group has called, by name. The pseudo-programs {@link LimitedCall#ID},
     * {@link MergedCall#ID} and {@link BoundedCall#ID} are included once they have been used.
     */
    public Map<String, ProgramUse> used() {
        return versions.used();
    }

    /**
     * The program that a committed command calls and that this node lacks, if any. The node cannot apply that command
     * or any later one.
     */
    public Optional<ProgramId> awaited() {
        return versions.awaited();
    }

    /** The group's time and the next deadlines at which keys expire, as of the stored state. */
    public Deadlines deadlines() {
        return deadlines;
    }

    /** The time at which each program has asked to be woken, by program name, as of the stored state. */
    public Map<String, Long> wakeTimes() {
        return storedWakeTimes;
    }

    /** Adds a listener for the events of a program, and returns the action that removes it. */
    public Runnable listen(String program, ProgramListener listener) {
        return events.listen(program, listener);
    }

    ProgramEvents events() {
        return events;
    }

    /**
     * Publishes the key deadlines and the programs' wake times to other threads. Call this after the changes are
     * stored, when queries can see them.
     */
    void publish(long groupMillis) {
        storedWakeTimes = wakeTimes.all();
        deadlines = new Deadlines(
                groupMillis, tables.nextDeadline(name -> true), tables.nextDeadline(StoredTable::holdsDeadlines));
    }

    void requireAvailable(PositionedCommand command) {
        versions.requireAvailable(command);
    }

    void record(ProgramUse use, Changes changes) {
        versions.record(use, changes);
    }

    KvOutcome run(long version, KvCommand.Run command, long growthBytesMax, long groupMillis, Changes changes) {
        return runner.run(version, command, growthBytesMax, groupMillis, changes);
    }

    KvOutcome expire(long version, long groupMillis, Changes changes) {
        return expiredKeys.expire(version, groupMillis, changes);
    }

    /**
     * Runs a program as a read-only query. Uses the program version that the next call would run, or else the version
     * that the last call ran. If this node has neither, it uses its newest version, provided that this is newer than
     * the version of the last call.
     *
     * @throws KvException if the program fails
     * @throws ProgramMissingException if this node has no version that can read the program's data
     */
    public Bytes query(ProgramCall call, KvLimits limits, long nodeMillis) {
        return programQueries.query(call, limits, nodeMillis);
    }

    /**
     * Pins the current state; empty if this kind of store cannot. The caller closes it. Internal.
     *
     * @hidden
     */
    public Optional<HeldPrograms> pin(KvLimits limits, long nodeMillis) {
        return queries.pin(programQueries, limits, nodeMillis);
    }

    /**
     * Throws an {@link OverdueException} if any client column family may have a key that has expired by
     * {@code nodeMillis}, but is not deleted yet.
     */
    public void requireNoneOverdue(long nodeMillis) {
        if (deadlines.nextPlain() <= nodeMillis) {
            throw new OverdueException(OverdueException.NONE, nodeMillis);
        }
    }

    /**
     * Throws an {@link OverdueException} if the column family may have a key that has expired by {@code nodeMillis},
     * but is not deleted yet.
     */
    public void requireNoneOverdue(String columnFamily, long nodeMillis) {
        if (dueDeadline(columnFamily, table -> table.summary().nextDeadline(), nodeMillis)
                .isPresent()) {
            throw new OverdueException(OverdueException.NONE, nodeMillis);
        }
    }

    /** Throws an {@link OverdueException} if the key has expired by {@code nodeMillis}, but is not deleted yet. */
    public void requireNotOverdue(String columnFamily, Bytes key, long nodeMillis) {
        Optional<Long> due = dueDeadline(columnFamily, table -> table.deadline(key), nodeMillis);
        if (due.isPresent()) {
            throw new OverdueException(OverdueException.NONE, due.get());
        }
    }

    private Optional<Long> dueDeadline(String columnFamily, Function<StoredTable, Long> which, long nodeMillis) {
        if (deadlines.nextPlain() > nodeMillis) {
            return Optional.empty();
        }
        return queries.read(state -> StoredTable.deadlinesOf(Draft.ofQuery(state), columnFamily)
                        .map(which))
                .filter(deadline -> deadline <= nodeMillis);
    }
}
