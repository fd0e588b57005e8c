package io.quorate.server.catalog;

import io.quorate.kv.KvStore;
import io.quorate.server.lifecycle.NodeService;
import io.quorate.server.lifecycle.NodeWide;
import io.quorate.server.lifecycle.Replicated;
import io.quorate.server.thread.RecurringTask;
import io.quorate.server.thread.Scheduler;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongSupplier;

/**
 * Makes this node's copy of the catalog durable after each change. After a crash, the log alone
 * would bring it back only with a quorum of the first group, and no namespace would open before.
 */
@Singleton
@Replicated
@NodeWide
final class CatalogFlush implements NodeService {

    /** Changes come in bursts, and each flush writes files. */
    private static final long DELAY_MILLIS = 250;

    private static final long RETRY_MILLIS = 5_000;

    private final LongSupplier revision;
    private final KvStore store;
    private final RecurringTask task;

    @Inject
    CatalogFlush(Catalog catalog, KvStore store, Scheduler scheduler) {
        this(() -> catalog.known().getRevision(), store, scheduler);
        catalog.onChange(this::onChange);
    }

    CatalogFlush(LongSupplier revision, KvStore store, Scheduler scheduler) {
        this.revision = revision;
        this.store = store;
        this.task =
                new RecurringTask(
                        scheduler,
                        RETRY_MILLIS,
                        () -> CompletableFuture.supplyAsync(this::flush, scheduler::blocking));
    }

    @Override
    public void start() {
        onChange();
    }

    void onChange() {
        if (revision.getAsLong() > 0) {
            task.runWithin(DELAY_MILLIS);
        }
    }

    /** Returns the delay until the next call. The copy may be from a read, ahead of the store. */
    private long flush() {
        if (store.appliedPosition() < revision.getAsLong()) {
            return DELAY_MILLIS;
        }
        try {
            store.flush();
            return RecurringTask.IDLE;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
