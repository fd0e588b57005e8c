package io.quorate.runtime.replica;

import io.quorate.api.ConsensusError;
import io.quorate.api.StorageContext;
import io.quorate.runtime.backup.BackupFile;
import io.quorate.runtime.backup.StagedBackup;
import io.quorate.runtime.generation.RestoredGeneration;
import io.quorate.runtime.generation.StoredGroup;
import io.quorate.runtime.history.RestoreNotice;

/** Begins a replica's storage with the backup that waits in its folder. */
final class ReplicaRestore {

    private ReplicaRestore() {}

    /** Does nothing unless there is a {@link StagedBackup}. Call it before the storage is opened. */
    static void adopt(ReplicaPlan plan, boolean canChangeEngine, RestoreNotice notice) {
        StorageContext context = plan.storageContext();
        StagedBackup staged = new StagedBackup(context.directory(), 0);
        staged.requireNoOther();
        if (!staged.exists()) {
            return;
        }
        if (!canChangeEngine || !plan.storage().survivesProcess()) {
            throw new ConsensusError.Invalid(context.directory()
                            + " has a backup to begin with. That needs a storage on disk,"
                            + " and an engine that can be changed,"
                            + " without an engine factory of your own")
                    .asException();
        }
        staged.requireEmpty(plan.stateMachine());
        notice.start();
        BackupFile backup = staged.open();
        if (staged.isBegun()) {
            // The interrupted start may have had other members, or another engine.
            plan.storage().destroy(context);
        }
        try (StoredGroup stored = StoredGroup.open(plan.storage()::open, context, 0)) {
            staged.adopt(
                    backup,
                    stored.storage(),
                    new RestoredGeneration(plan.engine(), plan.engineSettings(), plan.members()));
        }
    }
}
