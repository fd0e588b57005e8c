package io.quorate.fuzz;

import io.quorate.api.ArchiveParser;
import io.quorate.backup.archive.ObjectParsers;
import io.quorate.kv.KvParsers;
import io.quorate.kv.state.StateParsers;
import io.quorate.runtime.backup.BackupParsers;
import io.quorate.runtime.feed.FeedParsers;
import io.quorate.runtime.session.SessionParsers;
import io.quorate.runtime.storage.snapshot.SnapshotFileParser;
import java.util.List;
import java.util.Map;

/** Snapshots and backups, from their files down to the rows of a state. */
class SnapshotsFuzzTest extends CombinedTarget {

    SnapshotsFuzzTest() {
        super(Map.ofEntries(
                Map.entry('f', SnapshotFileParser.files()),
                Map.entry('s', SessionParsers.snapshots()),
                Map.entry('k', KvParsers.snapshots()),
                Map.entry('r', StateParsers.restoredRows()),
                Map.entry('h', StateParsers.historyRecords()),
                Map.entry('p', StateParsers.historyPacks()),
                Map.entry('m', StateParsers.metadata()),
                Map.entry('b', BackupParsers.files()),
                Map.entry('c', BackupParsers.statesWithCommands()),
                Map.entry('a', ArchiveParser.archives()),
                Map.entry('i', ObjectParsers.indexes()),
                Map.entry('l', ObjectParsers.logObjects()),
                Map.entry('e', FeedParsers.blocks()),
                Map.entry('o', FeedParsers.offers()),
                Map.entry('g', FeedParsers.gaps()),
                Map.entry('n', ObjectParsers.names())));
    }

    @Override
    protected List<String> dictionary() {
        return List.of("|~|", "default", "../");
    }
}
