package io.quorate.server.replica;

import io.quorate.admin.status.StatusNotes;
import io.quorate.api.ConsensusEngine;
import io.quorate.kv.v1.StatusReply;
import io.quorate.runtime.generation.ServingLane;
import io.quorate.server.admin.Backups;
import io.quorate.server.digest.LatestDigests;
import io.quorate.server.status.StatusPart;

/** Adds the progress of a replica's snapshot, digest and backups to its status. */
record RunningOperations(ConsensusEngine engine, LatestDigests digests, Backups backups) implements StatusPart {

    @Override
    public void addTo(StatusReply.Builder status) {
        ServingLane.snapshotOf(engine).ifPresent(each -> StatusNotes.operation(status, each));
        digests.progress().ifPresent(each -> StatusNotes.operation(status, each));
        backups.progress().forEach(each -> StatusNotes.operation(status, each));
    }
}
