package io.quorate.server.placement;

import io.quorate.api.ConsensusEngine;
import io.quorate.server.catalog.LocalCatalog;
import io.quorate.server.lifecycle.NodeService;
import io.quorate.server.lifecycle.Replicated;
import io.quorate.server.thread.RecurringTask;
import io.quorate.server.thread.Scheduler;
import jakarta.inject.Singleton;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * Enters the {@link Growth} of namespaces into the catalog, while this node leads {@code default}. The new nodes then
 * fetch their replicas as in any move.
 */
@Singleton
@Replicated
final class GrowthWatch implements NodeService {

    /** The nodes report their room about this often. */
    private static final long PERIOD_MILLIS = 1_000;

    private final ConsensusEngine cluster;
    private final LocalCatalog catalog;
    private final Overviews overviews;
    private final Scheduler scheduler;
    private final RecurringTask task;

    GrowthWatch(ConsensusEngine cluster, LocalCatalog catalog, Overviews overviews, Scheduler scheduler) {
        this.cluster = cluster;
        this.catalog = catalog;
        this.overviews = overviews;
        this.scheduler = scheduler;
        this.task = new RecurringTask(scheduler, PERIOD_MILLIS, this::look);
    }

    @Override
    public void start() {
        catalog.onChange(() -> task.runWithin(PERIOD_MILLIS));
        task.runWithin(PERIOD_MILLIS);
    }

    private CompletionStage<Long> look() {
        if (catalog.known().getNamespacesList().stream().noneMatch(Growth::isShort)) {
            return RecurringTask.againAfter(RecurringTask.IDLE);
        }
        if (!cluster.status().leading()) {
            return RecurringTask.againAfter(PERIOD_MILLIS);
        }
        return CompletableFuture.supplyAsync(
                        () -> new Growth(overviews.nodes()).isDue(catalog.known()), scheduler::blocking)
                .thenCompose(isDue -> isDue ? grow() : RecurringTask.againAfter(PERIOD_MILLIS));
    }

    private CompletionStage<Long> grow() {
        return catalog.change(next -> new Growth(overviews.nodes()).enter(next)).thenApply(stored -> PERIOD_MILLIS);
    }
}
