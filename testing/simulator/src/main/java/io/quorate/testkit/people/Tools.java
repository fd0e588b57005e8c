package io.quorate.testkit.people;

import io.quorate.api.Beginning;
import io.quorate.api.ConsensusError;
import io.quorate.api.EngineProvider;
import io.quorate.api.LogListener;
import io.quorate.api.Membership;
import io.quorate.api.ReplicaLog;
import io.quorate.api.Settings;
import io.quorate.api.SnapshotStore;
import io.quorate.api.Storage;
import io.quorate.runtime.generation.StoredGroup;
import io.quorate.testkit.sim.SimDisk;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;

/** Writes the folders of stopped nodes, as the command that restores them does. */
record Tools(PeopleWorld world) {

    /** The folder of a founder of a new cluster that begins with a backup. */
    Folder.Copy restored(Node node, Tally.Backup backup) {
        EngineProvider engine = world.software().provider();
        Beginning beginning = engine.beginning(
                backup.position(), Membership.initial(node.site().founders()), Settings.defaults(engine));
        Folder folder = new Folder(backup.of().restoredAt(backup.count()));
        return write(node, folder, beginning, backup);
    }

    private static void begin(Storage storage, Beginning beginning, Tally.Backup backup) throws IOException {
        try (ReplicaLog log = storage.openLog(0, new Unheard())) {
            log.replay((lsn, record) -> {});
            log.append(beginning.records());
        }
        try (SnapshotStore.Draft draft = storage.snapshots(0).create(backup.position(), beginning.snapshotHeader())) {
            backup.writeTo(new DataOutputStream(draft.out()));
            draft.publish();
        }
    }

    private Folder.Copy write(Node node, Folder folder, Beginning beginning, Tally.Backup backup) {
        SimDisk disk = new SimDisk("a new folder", world.fleet().random("tools"));
        Boot boot = world.newBoot(folder, node.id());
        try (StoredGroup stored = world.software().open(disk, node.id(), Runnable::run, boot.id())) {
            begin(stored.storage(), beginning, backup);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        folder.belongTo(node.id());
        return new Folder.Copy(folder, disk.image());
    }

    /** The tools' disks have no faults, and closing a log waits for its records. */
    private record Unheard() implements LogListener {
        @Override
        public void durable(long lsn) {}

        @Override
        public void failed(ConsensusError error) {
            throw error.asException();
        }
    }
}
