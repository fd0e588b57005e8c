package io.quorate.bench.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.bench.Arguments;
import io.quorate.bench.throughput.Combination;
import io.quorate.bench.throughput.Workload;
import io.quorate.bench.throughput.Write;
import io.quorate.server.config.ConfigReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class EngineOptionsTest {

    @Test
    void combinesEveryPartWithEveryOther() {
        EngineOptions options = Arguments.parse(
                new EngineOptions(),
                "--engines=raft,raft,mock --storage=memory,wal --sizes=1,2" + " --outstanding=1,4 --rates=1000");
        options.check();

        assertThat(options.combinations())
                .extracting(Combination::toString)
                .containsExactly(
                        "raft/inmemory/memory",
                        "raft/inmemory/memory#2",
                        "mock/inmemory/memory",
                        "raft/inmemory/wal",
                        "raft/inmemory/wal#2",
                        "mock/inmemory/wal");
        assertThat(options.workloads())
                .extracting(Workload::toString)
                .containsExactly(
                        "1 B, 1 outstanding",
                        "1 B, 4 outstanding",
                        "1 B, 1000/s",
                        "2 B, 1 outstanding",
                        "2 B, 4 outstanding",
                        "2 B, 1000/s");
    }

    private static EngineOptions checked(String words) {
        EngineOptions options = Arguments.parse(new EngineOptions(), words);
        options.check();
        return options;
    }

    @Test
    void submitsUnlessAnotherKindOfWriteIsNamed() {
        assertThat(checked("--outstanding=4").workloads())
                .extracting(Workload::write)
                .containsExactly(Write.SUBMIT);
        assertThat(checked("--outstanding=4 --writes=submit,propose").workloads())
                .extracting(Workload::toString)
                .containsExactly("128 B, 4 outstanding", "128 B, 4 outstanding, propose");
    }

    @Test
    void readsAreWarmedUpToo() {
        assertThat(checked("--outstanding=1,4 --reads=0,100").warmUps())
                .extracting(Workload::toString)
                .containsExactly("128 B, 4 outstanding", "128 B, 4 outstanding, 100 % reads");
    }

    @Test
    void comparesSizesOfOneEngineAndEnginesOfOneSize() {
        EngineOptions options = checked("--nodes=3,7 --rtt=10ms");
        List<Combination> all = options.combinations();

        assertThat(all).extracting(options::nodesOf).containsExactly(3, 3, 7, 7);
        assertThat(all)
                .filteredOn(all.get(0)::isComparable)
                .extracting(Combination::toString)
                .containsExactly("raft/grpc/wal nodes=3", "paxos/grpc/wal nodes=3", "raft/grpc/wal nodes=7");
    }

    @Test
    void otherOptionsMustSuitEachSize() {
        assertThatThrownBy(() -> checked("--nodes=3,5 --rtt=1ms,1ms,9ms,9ms"))
                .hasMessageStartingWith("--rtt has 4 times for 3 nodes");
        assertThatThrownBy(() -> checked("--nodes=1,3 --writes=forward")).hasMessageContaining("needs a follower");
        assertThatThrownBy(() -> checked("--nodes=1,3 --fail-over=process")).hasMessageContaining("needs 3 nodes");
        assertThatThrownBy(() -> checked("--nodes=3,5 --set=quorum=simple:4,2"))
                .hasMessageStartingWith("consensus.paxos.quorum");
    }

    @Test
    void variesOnlyThePartsThatHaveTheSetting() {
        List<Combination> all = checked("--nodes=5 --vary=quorum=majority,simple:4,2 --set=heartbeat_interval=50MS")
                .combinations();

        assertThat(all)
                .extracting(Combination::toString)
                .containsExactly("raft/grpc/wal", "paxos/grpc/wal quorum=majority", "paxos/grpc/wal quorum=simple:4,2");
        assertThat(all.get(0).variant().settings()).isEqualTo(Map.of("consensus.raft.heartbeat_interval", "50ms"));
        assertThat(all.get(2).variant().settings())
                .isEqualTo(Map.of(
                        "consensus.paxos.heartbeat_interval", "50ms",
                        "consensus.paxos.quorum", "simple:4,2"));
        assertThat(all).allMatch(all.get(2)::isComparable);
    }

    @Test
    void comparesNoTwoThatDifferInBothEngineAndSettings() {
        List<Combination> all =
                checked("--reads=50 --vary=lease_reads=false,true").combinations();

        assertThat(all)
                .filteredOn(all.get(0)::isComparable)
                .extracting(Combination::toString)
                .containsExactly(
                        "raft/grpc/wal lease_reads=false",
                        "raft/grpc/wal lease_reads=true",
                        "paxos/grpc/wal lease_reads=false");
    }

    @Test
    void valuesOfSeveralSettingsGoTogetherAndMustSuitEachOther() {
        String shorter = "--engines=raft --vary=election_timeout_min=500ms,2s";

        assertThat(checked(shorter + " --vary=election_timeout_max=1s,4s").combinations())
                .extracting(each -> each.variant().label())
                .containsExactly(
                        "election_timeout_min=500ms election_timeout_max=1s",
                        "election_timeout_min=2s election_timeout_max=4s");
        assertThatThrownBy(() -> checked(shorter)).hasMessageStartingWith("consensus.raft.election_timeout_m");
        assertThatThrownBy(() -> checked("--set=quorum=simple:4,2")).hasMessageStartingWith("consensus.paxos.quorum");
    }

    @Test
    void configOfAChoiceIsReadByAServer(@TempDir Path folder) throws IOException {
        EngineOptions options = checked("--engines=paxos,mock --nodes=5 --reads=9 --set=quorum=simple:4,2"
                + " --set=lease_reads=true --set=window=64 --set=proposal_timeout=3s");
        List<String> lines = options.config(options.combinations().get(0));
        Path file = Files.write(folder.resolve("quorate.toml"), lines);

        assertThat(new ConfigReader().read(file, Map.of(), List.of()).mistakes())
                .singleElement()
                .asString()
                .contains("cluster.members is missing");
        assertThat(lines)
                .containsSubsequence(
                        "[consensus]",
                        "engine = \"paxos\"",
                        "proposal_timeout = \"3s\"",
                        "[consensus.paxos]",
                        "lease_reads = true",
                        "quorum = \"simple:4,2\"",
                        "window = 64");
        assertThat(options.config(options.combinations().get(1))).as("the mock").isEmpty();
    }

    @Test
    void defaultLoadFitsAThinLink() {
        assertThat(checked("--rtt=40ms --bandwidth=10Mbit/s --sizes=100000").workloads())
                .extracting(Workload::outstanding)
                .containsExactly(1, 12);
    }

    @Test
    void comparesCombinationsThatDifferInOnePart() {
        Combination raft = new Combination("raft", "grpc", "wal", 1);

        assertThat(raft.isComparable(new Combination("raft", "grpc", "wal", 2))).isTrue();
        assertThat(raft.isComparable(new Combination("paxos", "grpc", "wal", 1)))
                .isTrue();
        assertThat(raft.isComparable(new Combination("raft", "thrift", "wal", 1)))
                .isTrue();
        assertThat(raft.isComparable(new Combination("raft", "grpc", "memory", 1)))
                .isTrue();
        assertThat(raft.isComparable(new Combination("paxos", "thrift", "wal", 1)))
                .isFalse();
        assertThat(raft.isComparable(new Combination("raft", "thrift", "wal", 2)))
                .isFalse();
    }
}
