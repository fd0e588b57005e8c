package io.quorate.server.namespace;

import io.quorate.server.catalog.CatalogEntry;
import io.quorate.server.frontend.PortSharer;
import io.quorate.server.replica.KvReplica;
import io.quorate.server.replica.ReplicaHome;
import jakarta.inject.Singleton;

/** Brings clients to the replicas of further namespaces. */
interface ReplicaPorts {
    /** Is called before the replica starts. */
    void serve(CatalogEntry entry, KvReplica replica);

    /** The ports of the node. */
    @Singleton
    record Shared(PortSharer.SharedPorts ports) implements ReplicaPorts {
        @Override
        public void serve(CatalogEntry entry, KvReplica replica) {
            ReplicaHome home = replica.home();
            replica.serveThrough(home.services()
                    .add(new PortSharer(
                            ports,
                            entry,
                            replica.engine(),
                            replica.health(),
                            home.threads().scheduler())));
        }
    }
}
