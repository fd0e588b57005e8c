package io.quorate.runtime.node;

import io.quorate.api.Beginning;
import io.quorate.api.ConsensusError;
import io.quorate.api.ConsensusException;
import io.quorate.api.Membership;
import io.quorate.api.StateMachine;
import io.quorate.runtime.backup.BackupFile;
import io.quorate.runtime.backup.StagedBackup;
import io.quorate.runtime.generation.FirstStorage;
import io.quorate.runtime.generation.JoinPoint;
import io.quorate.runtime.generation.RestoredGeneration;
import java.io.IOException;

/** Begins a new group of a node with the backup that waits for it in the node's folder. */
final class GroupRestore {

    private GroupRestore() {}

    /**
     * The {@link Lineage#founders} of a new group. They include its backup, so that only replicas with the same one
     * meet.
     */
    static long foundersOf(int group, Founding founding, SharedParts node) {
        StagedBackup staged = new StagedBackup(node.plan().folder(), group);
        return staged.exists() ? foundersOf(founding, staged.open()) : hashOf(founding);
    }

    private static long foundersOf(Founding founding, BackupFile backup) {
        return hashOf(founding) ^ backup.hash().getLong(0);
    }

    /** Whether a replica's group began with a backup. */
    static boolean isRestored(StoredReplica replica) {
        return replica.lineage().founders() != hashOf(replica.founding());
    }

    /** The hash of a founding's members and engine. */
    static long hashOf(Founding founding) {
        return Lineage.hashOf(founding.members(), founding.engine());
    }

    /** Does nothing unless there is a {@link StagedBackup}. Call it before the group is opened. */
    static void adopt(int group, StateMachine state, GroupEngineSettings settings, SharedParts node) {
        StagedBackup staged = new StagedBackup(node.plan().folder(), group);
        if (!staged.exists()) {
            return;
        }
        StoredReplica stored = node.catalog().get(group);
        Founding founding = stored.founding();
        BackupFile backup = staged.open();
        if (stored.joinedAt() > 0 || stored.lineage().founders() != foundersOf(founding, backup)) {
            throw staged.hasData();
        }
        staged.requireEmpty(state);
        node.catalog().awaitDurable();
        try (GroupStorage storage = new GroupStorage(group, node.storage(), node.catalog())) {
            staged.adopt(
                    backup,
                    storage,
                    new RestoredGeneration(
                            settings.engines().needed(founding.engine()),
                            settings.of(founding),
                            Membership.initial(founding.members())));
        }
    }

    /** Writes the first log records and the snapshot of a group that has never been open. */
    static FirstStorage write(
            int group, long position, JoinPoint.State state, GroupEngineSettings settings, SharedParts node) {
        Founding founding = node.catalog().get(group).founding();
        Beginning beginning = settings.engines()
                .needed(founding.engine())
                .beginning(position, Membership.initial(founding.members()), settings.of(founding));
        FirstStorage first = new FirstStorage(group, position, beginning);
        try (GroupStorage storage = new GroupStorage(group, node.storage(), node.catalog())) {
            first.writeTo(storage, state);
            return first;
        } catch (IOException e) {
            throw new ConsensusException(
                    new ConsensusError.StorageFailed("the first state of group " + group + " cannot be written: " + e),
                    e);
        }
    }
}
