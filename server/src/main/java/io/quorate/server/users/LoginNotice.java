package io.quorate.server.users;

import io.quorate.admin.v1.Namespace;
import io.quorate.admin.v1.NamespaceCatalog;
import io.quorate.server.catalog.CatalogEntry;
import io.quorate.server.catalog.LocalCatalog;
import io.quorate.server.lifecycle.NodeService;
import io.quorate.server.thread.RecurringTask;
import io.quorate.server.thread.Scheduler;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * Notes in the catalog whether a further namespace requires a login, so that the nodes without a replica know it too.
 * Every replica does so whenever it sees a difference. Thread-safe.
 */
final class LoginNotice implements NodeService {

    private static final long RETRY_MILLIS = 2_000;

    /** A change of users waits no longer, since it must work without the catalog's quorum. */
    private static final long WAIT_MILLIS_MAX = 2_000;

    private final CatalogEntry entry;
    private final StoredUsers users;
    private final Scheduler scheduler;
    private final RecurringTask task;
    private Runnable stopListening = () -> {};

    LoginNotice(CatalogEntry entry, StoredUsers users, Scheduler scheduler) {
        this.entry = entry;
        this.users = users;
        this.scheduler = scheduler;
        this.task = new RecurringTask(scheduler, RETRY_MILLIS, () -> update().thenApply(done -> RecurringTask.IDLE));
    }

    /** Whether any further namespace requires a login, by this node's copy of the catalog. */
    static boolean isAnyIn(LocalCatalog catalog) {
        return catalog.known().getNamespacesList().stream().anyMatch(Namespace::getLoginRequired);
    }

    @Override
    public void start() {
        users.onChange(this::check);
        stopListening = entry.catalog().onChange(this::check);
        check();
    }

    @Override
    public void stop() {
        stopListening.run();
    }

    /** Completes once the nodes have the notice, or after a short wait. It never fails. */
    CompletionStage<Void> spread() {
        CompletableFuture<Void> spread = new CompletableFuture<>();
        scheduler.after(WAIT_MILLIS_MAX, () -> spread.complete(null));
        update().whenComplete((done, failure) -> spread.complete(null));
        return spread;
    }

    private void check() {
        if (isOutdated()) {
            task.runWithin(0);
        }
    }

    private boolean isRequired() {
        return users.index().anonymous().isEmpty();
    }

    private boolean isOutdated() {
        return entry.listed()
                .filter(listed -> listed.getLoginRequired() != isRequired())
                .isPresent();
    }

    /** Reads the users first, since it may be this replica that is behind. */
    private CompletionStage<Void> update() {
        if (!isOutdated()) {
            return CompletableFuture.completedStage(null);
        }
        return users.read()
                .thenCompose(current -> entry.catalog().change(this::note))
                .thenCompose(changed -> entry.catalog().awaitMembers());
    }

    private void note(NamespaceCatalog.Builder catalog) {
        catalog.getNamespacesBuilderList().stream()
                .filter(each -> each.getId() == entry.created().getId())
                .forEach(own -> own.setLoginRequired(isRequired()));
    }
}
