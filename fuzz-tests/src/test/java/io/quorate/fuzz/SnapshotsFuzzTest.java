package io.quorate.fuzz;

import io.quorate.api.ArchiveParser;
import io.quorate.kv.KvParsers;
import io.quorate.kv.state.StateParsers;
import io.quorate.runtime.backup.BackupParsers;
import io.quorate.runtime.session.SessionParsers;
import io.quorate.runtime.storage.SnapshotFileParser;
import java.util.List;
import java.util.Map;

/** Snapshots and backups, from their files down to the rows of a state. */
class SnapshotsFuzzTest extends CombinedTarget {

    SnapshotsFuzzTest() {
        super(
                Map.of(
                        'f', SnapshotFileParser.files(),
                        's', SessionParsers.snapshots(),
                        'k', KvParsers.snapshots(),
                        'r', StateParsers.restoredRows(),
                        'h', StateParsers.historyRecords(),
                        'p', StateParsers.historyPacks(),
                        'm', StateParsers.metadata(),
                        'b', BackupParsers.files(),
                        'c', BackupParsers.statesWithCommands(),
                        'a', ArchiveParser.archives()));
    }

    @Override
    protected List<String> dictionary() {
        return List.of("|~|", "default", "../");
    }
}
