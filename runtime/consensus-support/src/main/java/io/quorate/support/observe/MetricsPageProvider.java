package io.quorate.support.observe;

import io.quorate.api.Replica;
import io.quorate.api.ReplicaNode;

/** What the module {@code consensus-prometheus} adds to an admin port, which finds it as a service. */
public interface MetricsPageProvider {

    /** The metrics of a process and its replicas. Thread-safe. */
    interface Page extends AutoCloseable {

        /** The present values, in the text format of Prometheus. */
        String scrape();

        @Override
        void close();
    }

    Page open(Replica replica);

    Page open(ReplicaNode node);
}
