package io.quorate.server.config;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.NodeId;
import io.quorate.kv.protocol.ClientBudget;
import io.quorate.kv.protocol.ConnectionLimit;
import io.quorate.kv.protocol.FrontEndLimits;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ProcessLimitsTest {
    private static final long MIB = 1 << 20;

    /** A container of 512 MiB. */
    private static final ProcessLimits SMALL = new ProcessLimits(204 * MIB, 1_024, 2);

    private static Config config(String... sets) {
        List<String> all = new ArrayList<>(List.of(sets));
        all.add("deployment.mode=standalone");
        return new ConfigReader().read(null, Map.of(), all);
    }

    private static NodeConfig node(String... sets) {
        return NodeConfigs.of(config(sets), NodeId.of(1));
    }

    @ParameterizedTest
    @ValueSource(ints = {1_024, 4_096, 65_536})
    void allSocketsLeaveTheStoreAndTheLogTheirFiles(int files) {
        ProcessLimits process = new ProcessLimits(8_192 * MIB, files, 4);
        int clients = process.clientBudget(node("server.connections_max=1000000"))
                .connections()
                .max();
        assertThat(clients).isGreaterThan(files / 4);
        assertThat(clients + process.httpConnections() + 3 * ConnectionLimit.SURPLUS_MAX)
                .isLessThan(files * 5 / 8 - 128);
        assertThat(process.shortages(node("server.connections_max=1000000")))
                .singleElement()
                .asString()
                .contains("only " + files + " files");
    }

    @Test
    void limitsFollowTheHeap() {
        ClientBudget small = new ProcessLimits(204 * MIB, 65_536, 2).clientBudget(node());
        assertThat(small.connections().max()).isEqualTo(1_632);
        assertThat(small.buffers().bytesMax()).isEqualTo(204 * MIB / 8);
        assertThat(SMALL.watches()).isEqualTo(408);
        assertThat(SMALL.shortages(node())).isEmpty();
        assertThat(new ProcessLimits(128 * MIB, 512, 2).shortages(node())).hasSize(2);

        ClientBudget large = new ProcessLimits(8_192 * MIB, 65_536, 2).clientBudget(node());
        assertThat(large.limits()).isEqualTo(FrontEndLimits.DEFAULT);
    }

    @Test
    void theLargestRequestAlwaysFits() {
        assertThat(SMALL.clientBudget(node("consensus.command_bytes_max=16MiB", "server.buffer_bytes_max=1MiB"))
                        .buffers()
                        .bytesMax())
                .isGreaterThan(32 * MIB);
    }

    @Test
    void defaultsOfQueuesAndCachesShrinkAndGivenSizesStay() {
        Config given = config("consensus.raft.log_cache_bytes=32MiB");
        Map<String, String> fitted = HeapDefaults.fit(given, SMALL).values();
        assertThat(fitted)
                .containsEntry("consensus.pending_bytes_max", Long.toString(8 * MIB))
                .containsEntry("consensus.raft.uncommitted_bytes_max", Long.toString(8 * MIB))
                .containsEntry("consensus.raft.inflight_bytes_max", Long.toString(2 * MIB))
                .containsEntry("consensus.raft.apply_ahead_bytes_max", Long.toString(2 * MIB))
                .containsEntry("consensus.paxos.catch_up_bytes_max", Long.toString(128 * MIB))
                .containsEntry("consensus.paxos.cache_bytes", Long.toString(4 * MIB))
                .containsEntry("consensus.paxos.window_bytes_max", Long.toString(4 * MIB))
                .containsEntry("consensus.raft.log_cache_bytes", "32MiB");
        assertThat(HeapDefaults.fit(given, new ProcessLimits(768 * MIB, 1_024, 2)))
                .isEqualTo(given);
    }

    @Test
    void segmentsThatWouldUseUpTheFilesAreAShortage(@TempDir Path folder) throws IOException {
        Path file = Files.writeString(folder.resolve("q.toml"), "[[cluster.members]]\nid = 1\naddress = \"a:1\"\n");
        assertThat(shortagesWithSegments(file, "4MiB")).isEmpty();
        assertThat(shortagesWithSegments(file, "16KiB"))
                .singleElement()
                .asString()
                .contains("32768", "storage.wal.segment_bytes");
    }

    private static List<String> shortagesWithSegments(Path file, String size) {
        Config config = new ConfigReader().read(file, Map.of(), List.of("storage.wal.segment_bytes=" + size));
        return SMALL.shortages(NodeConfigs.of(config, NodeId.of(1)));
    }

    @Test
    void largeCommandsNeedMoreHeap() {
        NodeConfig largest = node("consensus.command_bytes_max=16MiB");
        assertThat(SMALL.shortages(largest))
                .singleElement()
                .asString()
                .contains("388 MiB", "consensus.command_bytes_max");
        assertThat(new ProcessLimits(400 * MIB, 1_024, 2).shortages(largest)).isEmpty();
    }
}
