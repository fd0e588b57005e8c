package io.quorate.server.replica;

import io.quorate.kv.protocol.ClientBudget;
import io.quorate.kv.protocol.meter.Durations;
import io.quorate.runtime.generation.StoredGroup;
import io.quorate.server.config.NodeConfig;
import io.quorate.server.digest.DigestWorker;
import io.quorate.server.lifecycle.Services;
import io.quorate.server.thread.Readers;
import io.quorate.server.thread.Scheduler;
import io.quorate.server.users.UserScope;
import io.quorate.support.ReservedGroups;
import java.util.Optional;

/**
 * One replica's place on its node.
 *
 * @param group its number on the transport and in the log
 * @param config names the replica's own folder
 * @param services starts and closes its parts
 * @param log empty on a standalone node
 * @param threads its share of the node's
 * @param budget its clients' share of the node's
 */
public record ReplicaHome(
        NodeResources node,
        int group,
        NodeConfig config,
        Services services,
        Optional<Log> log,
        Threads threads,
        ClientBudget budget,
        UserScope users) {
    /** A log, which several replicas may share, and the times of its syncs. */
    public record Log(StoredGroup stored, Durations syncs) {
        public static Log of(StoredGroup stored) {
            Durations syncs = new Durations();
            stored.storage().timeSyncs(syncs::record);
            return new Log(stored, syncs);
        }
    }

    /** @param hashing computes digests, one at a time */
    public record Threads(Scheduler scheduler, Readers readers, DigestWorker hashing) {}

    Scheduler scheduler() {
        return threads.scheduler();
    }

    Readers readers() {
        return threads.readers();
    }

    boolean isDefault() {
        return group == ReservedGroups.SERVER_STATE;
    }
}
