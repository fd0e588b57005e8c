package io.quorate.server.program;

import io.quorate.api.ConsensusEngine;
import io.quorate.api.EngineStatus;
import io.quorate.kv.KvCommand;
import io.quorate.kv.program.Keyspace;
import io.quorate.kv.program.TimeToLive;
import io.quorate.kv.state.Deadlines;
import io.quorate.kv.state.VersionedStore;
import io.quorate.server.clock.Clocks;
import io.quorate.server.kv.ReplicatedDatabase;
import io.quorate.server.lifecycle.NodeService;
import io.quorate.server.thread.RecurringTask;
import io.quorate.server.thread.Scheduler;
import jakarta.inject.Singleton;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/**
 * Proposes a time tick, the command that deletes expired keys, whenever a deadline is due. Only the
 * leader proposes it, and only if every member can apply it.
 */
@Singleton
public final class KeyExpiry implements NodeService {
    /** Keys that expire within this time share a time tick. */
    private static final long PAUSE_MILLIS = 5;

    /** How often a node with a due deadline checks whether it has become the leader. */
    private static final long RETRY_MILLIS = 25;

    /** The estimate of the group's time can jump when the clocks of other nodes become known. */
    private static final long SLEEP_MILLIS_MAX = 500;

    private final ConsensusEngine engine;
    private final VersionedStore store;
    private final ReplicatedDatabase database;
    private final MemberPrograms members;
    private final Clocks clocks;
    private final RecurringTask task;

    /** The deadline that the task sleeps for. An earlier one wakes it. */
    private volatile long awaited = Keyspace.NEVER;

    public KeyExpiry(
            ConsensusEngine engine,
            VersionedStore store,
            ReplicatedDatabase database,
            MemberPrograms members,
            Clocks clocks,
            Scheduler scheduler) {
        this.engine = engine;
        this.store = store;
        this.database = database;
        this.members = members;
        this.clocks = clocks;
        this.task = new RecurringTask(scheduler, RETRY_MILLIS, this::expireIfDue);
    }

    @Override
    public void start() {
        store.addListener(
                () -> {
                    if (deadlines().next() < awaited) {
                        task.runWithin(0);
                    }
                });
        task.runWithin(0);
    }

    private Deadlines deadlines() {
        return store.programs().deadlines();
    }

    private CompletionStage<Long> expireIfDue() {
        // Reset first, so that a deadline that is stored during the next line wakes the task.
        awaited = Keyspace.NEVER;
        long next = deadlines().next();
        awaited = next;
        if (next == Keyspace.NEVER) {
            return RecurringTask.againAfter(RecurringTask.IDLE);
        }
        long leftMillis = next - clocks.comparedMillis();
        if (leftMillis > 0) {
            return RecurringTask.againAfter(Math.min(leftMillis, SLEEP_MILLIS_MAX));
        }
        EngineStatus status = engine.status();
        if (!status.leading() || !members.allHave(TimeToLive.ID, MemberPrograms.idsOf(status))) {
            return RecurringTask.againAfter(RETRY_MILLIS);
        }
        return database.execute(new KvCommand.Tick(), Optional.empty())
                .thenApply(version -> pauseAfterTimeTick());
    }

    /**
     * One time tick deletes a bounded number of keys; if more are due, the next follows at once.
     */
    private long pauseAfterTimeTick() {
        Deadlines deadlines = deadlines();
        return deadlines.next() <= deadlines.timeMillis() ? 0 : PAUSE_MILLIS;
    }
}
