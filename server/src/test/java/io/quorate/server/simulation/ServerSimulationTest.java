package io.quorate.server.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.NodeId;
import io.quorate.kv.state.VersionedStore;
import io.quorate.paxos.SimulatedPaxos;
import io.quorate.raft.SimulatedRaft;
import io.quorate.server.config.Config;
import io.quorate.server.config.ConfigReader;
import io.quorate.server.config.NodeConfig;
import io.quorate.server.config.NodeConfigs;
import io.quorate.testkit.sim.Fault;
import io.quorate.testkit.sim.SimOptions;
import io.quorate.testkit.sim.SimRequest;
import io.quorate.testkit.sim.SimulatedEngine;
import io.quorate.testkit.sim.Simulation;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The server's own protocols on real engines, under the simulator's crashes and network faults. */
class ServerSimulationTest {
    private static final int WORLDS = Integer.getInteger("quorate.server.worlds", 30);

    /** Without the faults that remove a node for good: the goals need every member. */
    private static final Set<Fault> FAULTS =
            EnumSet.complementOf(
                    EnumSet.of(Fault.AMNESIA, Fault.DISGUISE, Fault.BIT_ROT, Fault.SLOW_DISK));

    private final Set<String> seen = new TreeSet<>();
    private final Map<Integer, NodeConfig> configs = new HashMap<>();

    @TempDir Path directory;

    @Test
    void clocksProgramsExpiryDigestsAndFullDisksKeepTheirRules() {
        for (long seed = 1; seed <= WORLDS; seed++) {
            simulation(seed).check(seed, 1);
        }

        assertThat(seen)
                .containsExactlyInAnyOrder(
                        "correction for AHEAD_AT_FIRST",
                        "correction for BEHIND_FOR_A_WHILE",
                        "wrong time reported",
                        "divergence",
                        "expiry",
                        "refusal for full disks",
                        "writes beside a full disk",
                        ServerWorld.PROGRAM,
                        VersionedStore.UPGRADE.name());
    }

    @Test
    void worldDependsOnItsSeedAlone() {
        assertThat(simulation(3).run(3).hash()).isEqualTo(simulation(3).run(3).hash());
    }

    private Simulation<?> simulation(long seed) {
        int size = seed % 5 == 0 ? 5 : 3;
        SimulatedEngine engine = seed % 2 == 0 ? new SimulatedPaxos() : new SimulatedRaft();
        return engine.simulation(seed, new SimRequest(size, "majority", null))
                .withOptions(
                        SimOptions.DEFAULT
                                .withNodes(size, size)
                                .withFaults(FAULTS)
                                .withTurmoil(Duration.ofSeconds(10))
                                .withOperationsPerSecond(10))
                .running(
                        () ->
                                new ServerWorld(
                                        seed,
                                        size,
                                        id -> configs.computeIfAbsent(id, this::config),
                                        seen));
    }

    private NodeConfig config(int id) {
        StringBuilder toml = new StringBuilder("[kv]\ndigest_interval = 50\n");
        for (int member = 1; member <= 5; member++) {
            toml.append(
                    "[[cluster.members]]\nid = %d\naddress = \"localhost:%d\"\n"
                            .formatted(member, member));
        }
        try {
            Config config =
                    new ConfigReader()
                            .read(
                                    Files.writeString(directory.resolve("quorate.toml"), toml),
                                    Map.of(),
                                    List.of());
            assertThat(config.mistakes()).isEmpty();
            return NodeConfigs.of(config, NodeId.of(id));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
