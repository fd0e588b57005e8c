package io.quorate.fuzz;

import static java.util.Map.entry;

import io.quorate.paxos.core.PaxosRecordParsers;
import io.quorate.raft.core.RaftRecordParsers;
import io.quorate.runtime.digest.DigestParsers;
import io.quorate.runtime.generation.GenerationParsers;
import io.quorate.runtime.history.HistoryParsers;
import io.quorate.runtime.host.HostParsers;
import io.quorate.runtime.node.NodeParsers;
import io.quorate.runtime.storage.WalParser;
import java.util.List;
import java.util.Map;

/** The files of a log, the engines' records in it, and the metadata records beside it. */
class LogFuzzTest extends CombinedTarget {

    LogFuzzTest() {
        super(Map.ofEntries(
                entry('w', WalParser.storages()),
                entry('r', RaftRecordParsers.logs()),
                entry('R', RaftRecordParsers.snapshotHeaders()),
                entry('p', PaxosRecordParsers.logs()),
                entry('P', PaxosRecordParsers.configurations()),
                entry('b', HostParsers.knownBoots()),
                entry('h', HistoryParsers.records()),
                entry('g', GenerationParsers.chains()),
                entry('c', NodeParsers.catalogs()),
                entry('i', NodeParsers.roles()),
                entry('d', DigestParsers.divergenceMarks())));
    }

    @Override
    protected List<String> dictionary() {
        return List.of("|~|", "majority", "simple:", "grid:", "weighted:", "many-groups");
    }
}
