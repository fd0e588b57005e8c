package io.quorate.server.placement;

import io.quorate.admin.v1.NamespaceStatus;
import java.util.Comparator;
import java.util.Optional;

/** How busy a namespace is, by the reports of its replicas. */
public final class NamespaceLoad {
    /** The busiest first, and otherwise by name. */
    public static final Comparator<NamespaceStatus> ORDER = Comparator.comparingLong(
                    (NamespaceStatus each) -> -recentRequests(each).orElse(0L))
            .thenComparing(each -> each.getEntry().getName());

    private NamespaceLoad() {}

    /** The requests of about the last minute; empty if no replica that is up counts them. */
    public static Optional<Long> recentRequests(NamespaceStatus namespace) {
        return namespace.getReplicasList().stream()
                .filter(replica -> replica.getUp() && replica.getState().hasRecentRequests())
                .map(replica -> replica.getState().getRecentRequests())
                .reduce(Long::sum);
    }
}
