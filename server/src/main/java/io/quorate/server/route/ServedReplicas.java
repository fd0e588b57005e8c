package io.quorate.server.route;

import io.quorate.server.catalog.LocalCatalog;
import io.quorate.server.thread.RecurringTask;
import io.quorate.server.thread.Scheduler;
import jakarta.inject.Singleton;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;

/** This node's running replicas of further namespaces, as its ports see them. Thread-safe. */
@Singleton
public final class ServedReplicas {
    private static final long PERIOD_MILLIS = 500;

    private record Entry(Map<String, ServedReplica> byProtocol, Runnable check) {}

    private final Map<Long, Entry> byNamespaceId = new ConcurrentHashMap<>();
    private final RecurringTask checks;

    ServedReplicas(Optional<LocalCatalog> catalog, Scheduler scheduler) {
        this.checks = new RecurringTask(scheduler, PERIOD_MILLIS, this::checkAll);
        catalog.ifPresent(all -> all.onChange(() -> checks.runWithin(0)));
    }

    /**
     * @param check runs on the scheduler, periodically and after each change of the catalog. One timer serves all
     *     replicas
     */
    public void add(long namespaceId, Map<String, ServedReplica> byProtocol, Runnable check) {
        byNamespaceId.put(namespaceId, new Entry(Map.copyOf(byProtocol), check));
        checks.runWithin(PERIOD_MILLIS);
    }

    public void remove(long namespaceId) {
        byNamespaceId.remove(namespaceId);
    }

    Optional<ServedReplica> get(long namespaceId, String protocol) {
        return Optional.ofNullable(byNamespaceId.get(namespaceId))
                .map(entry -> entry.byProtocol().get(protocol));
    }

    private CompletionStage<Long> checkAll() {
        byNamespaceId.values().forEach(entry -> entry.check().run());
        return RecurringTask.againAfter(byNamespaceId.isEmpty() ? RecurringTask.IDLE : PERIOD_MILLIS);
    }
}
