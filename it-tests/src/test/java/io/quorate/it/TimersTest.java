package io.quorate.it;

import static io.quorate.it.NodeCluster.join;
import static io.quorate.it.Polling.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.api.ProposalResult;
import io.quorate.api.Replica;
import io.quorate.runtime.restore.Backups;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The group's time and its timers, on real replicas. */
@Tag("slow")
class TimersTest {
    @TempDir
    Path folder;

    private final Map<Integer, Holds> holds = new TreeMap<>();

    private Holds newHolds(int id) {
        holds.put(id, new Holds(1));
        return holds.get(id);
    }

    private String submit(Replica replica, int id, String command) {
        return join(replica.typed(holds.get(id)).submit(command));
    }

    private void awaitEverywhere(String... names) {
        await(
                List.of(names) + " to expire",
                () -> holds.values().stream().allMatch(h -> h.names().equals(List.of(names))));
        assertThat(holds.values().stream().map(h -> List.copyOf(h.events)).distinct())
                .hasSize(1);
    }

    @ParameterizedTest
    @ValueSource(strings = {"raft", "paxos"})
    void timersFireOnceThroughSnapshotsRestartsAndAChangeOfEngine(String engine) throws Exception {
        try (ReplicaGroup group = new ReplicaGroup(folder, engine, "inmemory", b -> b)) {
            List.of(1, 2, 3).forEach(id -> group.start(id, newHolds(id)));
            assertThat(submit(group.replica(1), 1, "hold a 0")).isEqualTo("true");
            submit(group.replica(2), 2, "hold kept 3600000");
            awaitEverywhere("a");

            submit(group.replica(3), 3, "hold b 1500");
            join(group.replica(1).engine().snapshot());
            List.of(1, 2, 3).forEach(group::stop);
            List.of(1, 2, 3).forEach(id -> group.start(id, newHolds(id)));
            awaitEverywhere("a", "b");

            submit(group.replica(1), 1, "hold c 500");
            join(group.replica(1).admin().changeEngine(engine.equals("raft") ? "paxos" : "raft", Map.of()));
            awaitEverywhere("a", "b", "c");
            assertThat(submit(group.replica(1), 1, "release kept")).isEqualTo("true");
        }
    }

    @Test
    void theFirstProposedCommandHasTheTimeAlthoughAMemberHasNeverStarted() throws Exception {
        long before = System.currentTimeMillis();
        try (ReplicaGroup group = new ReplicaGroup(folder, "raft", "inmemory", b -> b)) {
            List.of(1, 2).forEach(id -> group.start(id, newHolds(id)));
            group.replica(1).found();
            ProposalResult result;
            do {
                result = join(group.replica(group.leader()).propose(Bytes.utf8("now")));
            } while (!(result instanceof ProposalResult.Decided));
            ProposalResult.Decided decided = (ProposalResult.Decided) result;

            String[] read = holds.get(1).decodeResult(decided.result()).split(" ", -1);
            assertThat(Long.parseLong(read[0])).isEqualTo(decided.position());
            assertThat(Long.parseLong(read[1])).isGreaterThan(before - 60_000);
            submit(group.replica(1), 1, "hold a 1");
            awaitEverywhere("a");
        }
    }

    @Test
    void aRestoredGroupHasTheTimersAndTheVersionOfItsBackup() throws IOException {
        try (NodeCluster cluster = new NodeCluster(folder, 1, "inmemory", b -> b)) {
            holds.put(1, new Holds(2));
            Replica saved = cluster.node(1).add(7, cluster.members(1), holds.get(1));
            List.of("new", "hold far 3600000", "hold a 1000").forEach(c -> submit(saved, 1, c));
            Path file = folder.resolve("backup");
            join(saved.admin().backup(file));

            Backups.restoreGroup(file, 8, cluster.folder(1));
            holds.put(1, new Holds(2));
            Replica restored = cluster.node(1).add(8, cluster.members(1), holds.get(1));

            awaitEverywhere("new", "a");
            assertThat(submit(restored, 1, "release far")).isEqualTo("true");
            assertThat(restored.versions().inUse()).isEqualTo(2);
        }
    }

    @Test
    void aGroupSleepsWithItsTimersAndWakesForThemAfterARestartOrWithoutItsLeader() throws IOException {
        try (NodeCluster cluster = new NodeCluster(folder, 3, "inmemory", b -> b.balanceLeaders(false))) {
            for (int id = 1; id <= 3; id++) {
                cluster.node(id).add(7, cluster.members(1, 2, 3), newHolds(id));
            }
            submit(cluster.replica(1, 7), 1, "hold far 3600000");
            cluster.awaitSleep();

            submit(cluster.replica(1, 7), 1, "hold a 2500");
            cluster.awaitSleep();
            awaitEverywhere("a");

            submit(cluster.replica(1, 7), 1, "hold r 1000");
            List.of(1, 2, 3).forEach(cluster::stop);
            List.of(1, 2, 3).forEach(id -> cluster.start(id).open(7, newHolds(id)));
            awaitEverywhere("a", "r");

            submit(cluster.replica(1, 7), 1, "hold b 2500");
            cluster.awaitSleep();
            int leader = cluster.leader(7);
            cluster.replica(leader, 7).engine().close();
            holds.remove(leader);
            awaitEverywhere("a", "r", "b");
        }
    }
}
