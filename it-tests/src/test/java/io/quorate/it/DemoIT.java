package io.quorate.it;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * No acknowledged write is lost. Together with {@link WorkloadIT}, a leader is killed for every
 * pair of engine and transport, and for every pair of storage and store.
 */
class DemoIT {

    @ParameterizedTest
    @CsvSource({
        "--engine=mock --transport=thrift --storage=wal --store=memory",
        "--engine=raft --transport=grpc --storage=wal --store=rocksdb --tls",
        "--engine=paxos --transport=thrift --storage=wal --store=rocksdb --tls"
    })
    void theDeathOfTheLeaderLosesNothing(String parts) {
        assertThat(losingNothing(parts + " --kill-leader")).doesNotContain("\"leaderChanges\":0");
    }

    @ParameterizedTest
    @CsvSource({"4,majority", "5,'simple:4,2'"})
    void paxosKeepsItsPromisesWithOtherQuorums(int nodes, String quorum) {
        losingNothing(
                "--engine=paxos --transport=grpc --nodes=%d --set=consensus.paxos.quorum=%s"
                        .formatted(nodes, quorum));
    }

    /** The demo's result. A busy machine may change the leader, which leaves writes unknown. */
    private static String losingNothing(String options) {
        List<String> arguments =
                new ArrayList<>(
                        List.of(
                                "demo",
                                "--ops=1000",
                                "--set=storage.wal.segment_bytes=1MiB",
                                "--json"));
        arguments.addAll(List.of(options.split(" ", -1)));
        Quorate.Result result = Quorate.runHere(arguments.toArray(String[]::new));
        assertThat(result.exit()).as(result.out() + result.err()).isZero();
        assertThat(result.lastLine())
                .contains("\"lost\":0", "\"refused\":0", "\"digestsEqual\":true")
                .doesNotContain("\"acked\":0");
        return result.lastLine();
    }
}
