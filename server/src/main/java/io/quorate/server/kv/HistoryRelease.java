package io.quorate.server.kv;

import io.quorate.api.ConsensusEngine;
import io.quorate.kv.KvCommand;
import io.quorate.kv.KvDatabase;
import io.quorate.kv.state.VersionedStore;
import io.quorate.server.lifecycle.NodeService;
import io.quorate.server.thread.RecurringTask;
import io.quorate.server.thread.Scheduler;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/**
 * Makes sure that versions too old to be read are deleted. Each applied command deletes a few of them, the same ones on
 * every replica. If a backlog remains, as when a few large values push many small ones out of the history, the leader
 * proposes no-op commands.
 */
public final class HistoryRelease implements NodeService {
    /** A no-op command that every build understands: it ends session 0, which never exists. */
    public static final KvCommand.Action NO_OP = new KvCommand.EndSession(0);

    private static final long PERIOD_MILLIS = 500;

    /** The most no-ops in flight: few enough that they hardly delay clients' commands. */
    private static final int BATCH_MAX = 128;

    private final VersionedStore store;
    private final KvDatabase database;
    private final BooleanSupplier leads;
    private final RecurringTask task;

    public HistoryRelease(
            VersionedStore store, ReplicatedDatabase database, ConsensusEngine engine, Scheduler scheduler) {
        this(store, database, () -> engine.status().leading(), scheduler);
    }

    HistoryRelease(VersionedStore store, KvDatabase database, BooleanSupplier leads, Scheduler scheduler) {
        this.store = store;
        this.database = database;
        this.leads = leads;
        this.task = new RecurringTask(scheduler, PERIOD_MILLIS, this::release);
    }

    @Override
    public void start() {
        store.addListener(this::checkSoon);
        checkSoon();
    }

    private void checkSoon() {
        if (store.outdated() > 0) {
            task.runWithin(PERIOD_MILLIS);
        }
    }

    /**
     * Proposes one batch of no-op commands, each of which deletes some outdated versions when it is applied. Completes
     * with the delay until the next batch, in milliseconds.
     */
    CompletionStage<Long> release() {
        int left = store.outdated();
        if (left == 0 || !leads.getAsBoolean()) {
            return RecurringTask.againAfter(left == 0 ? RecurringTask.IDLE : PERIOD_MILLIS);
        }
        int needed = 1 + (left - 1) / VersionedStore.DELETED_PER_COMMAND;
        return CompletableFuture.allOf(Stream.generate(
                                () -> database.execute(NO_OP, Optional.empty()).toCompletableFuture())
                        .limit(Math.min(BATCH_MAX, needed))
                        .toArray(CompletableFuture[]::new))
                .thenApply(done -> 0L);
    }
}
