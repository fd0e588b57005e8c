package io.quorate.it;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Checks the results that clients get while their leader dies. Raft and Paxos each meet every workload of transactions,
 * every transport, and every pair of storage and store.
 */
@Tag("slow")
class WorkloadIT {

    private static final boolean SOAK = Boolean.getBoolean("quorate.soak");

    /** The engine, workload, transport, storage and store, and further options. */
    private static final String ALWAYS = """
            raft list-append grpc wal rocksdb --tls
            raft bank inmemory memory rocksdb
            raft counter thrift wal memory
            raft registers inmemory memory memory
            paxos list-append thrift wal rocksdb --tls
            paxos bank inmemory memory rocksdb
            paxos counter grpc wal memory
            paxos registers inmemory memory memory
            paxos writes grpc wal rocksdb --nodes=4 --set=consensus.paxos.quorum=majority
            paxos writes grpc wal memory --nodes=5 --set=consensus.paxos.quorum=simple:4,2
            mock writes thrift wal memory
            """;

    private static final String IN_SOAK = """
            raft writes grpc wal rocksdb --tls
            paxos writes thrift wal rocksdb --tls
            mock list-append inmemory memory memory
            mock bank inmemory wal rocksdb
            mock counter grpc memory memory
            mock registers inmemory memory memory
            """;

    static Stream<String> runs() {
        return (SOAK ? ALWAYS + IN_SOAK : ALWAYS).lines();
    }

    @ParameterizedTest
    @MethodSource("runs")
    void everyEngineKeepsThePromisesOfEveryWorkload(String run) {
        String options = run.replaceFirst(
                "(\\S+) (\\S+) (\\S+) (\\S+) (\\S+)",
                "--engine=$1 --workload=$2 --transport=$3 --storage=$4 --store=$5");
        String command = "demo --kill-leader --json --set=storage.wal.segment_bytes=1MiB --ops=%s %s"
                .formatted(SOAK ? 1_000 : 300, options);
        Quorate.Result result = Quorate.runHere(command.split(" ", -1));
        assertThat(result.exit()).as(result.out() + result.err()).isZero();
        assertThat(result.lastLine())
                .contains("\"violations\":[]", "\"digestsEqual\":true")
                .doesNotContain("\"acked\":0", "\"leaderChanges\":0");
        if (run.contains(" writes ")) {
            assertThat(result.lastLine()).contains("\"lost\":0", "\"refused\":0");
        }
    }
}
