package io.quorate.server.replica;

import io.quorate.api.StateMachine;
import io.quorate.kv.KvStore;
import io.quorate.kv.state.KvStateMachine;
import io.quorate.kv.state.VersionedStore;
import io.quorate.server.backup.NodeBackups;
import io.quorate.server.digest.LatestDigests;
import io.quorate.server.digest.Rebuild;
import io.quorate.server.digest.RebuiltStateMachine;
import java.io.IOException;
import java.util.UUID;

/** A replica's store, and the state machine above it. It exists before the replica's engine. */
public final class StoredState {
    final ReplicaHome home;
    final KvStore store;
    final VersionedStore versions;
    final NodeBackups backups;
    final LatestDigests digests;
    private final StateMachine machine;

    /** @param versions on {@code store} */
    public StoredState(ReplicaHome home, KvStore store, VersionedStore versions, NodeBackups backups)
            throws IOException {
        this.home = home;
        this.store = store;
        this.versions = versions;
        this.backups = home.services().addResource(backups);
        this.digests = new LatestDigests(home.config(), versions, home.threads().hashing(), home.scheduler());
        StateMachine plain = new KvStateMachine(versions);
        this.machine = home.log().isEmpty()
                ? backups.recordStandalone(plain)
                : replicated(plain, home.log().get().stored().storage().incarnation());
    }

    private StateMachine replicated(StateMachine plain, UUID incarnation) throws IOException {
        boolean isRebuilt = new Rebuild(home.config().dataDirectory()).loadInto(plain);
        StateMachine recorded = backups.record(digests.takenFrom(plain), incarnation);
        return isRebuilt ? new RebuiltStateMachine(recorded) : recorded;
    }

    public StateMachine machine() {
        return machine;
    }
}
