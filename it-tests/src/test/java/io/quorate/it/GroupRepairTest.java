package io.quorate.it;

import static io.quorate.it.NodeCluster.join;
import static io.quorate.it.Polling.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.api.Bytes;
import io.quorate.api.ConsensusError;
import io.quorate.api.ConsensusException;
import io.quorate.api.LogListener;
import io.quorate.api.MembershipChange;
import io.quorate.api.NodeId;
import io.quorate.api.Replica;
import io.quorate.api.ReplicaLog;
import io.quorate.api.ReplicaNode;
import io.quorate.it.ReplicaGroup.Journal;
import io.quorate.runtime.digest.DivergenceMark;
import io.quorate.runtime.generation.EngineChange;
import io.quorate.runtime.generation.SwitchableEngine;
import io.quorate.runtime.group.Group;
import io.quorate.runtime.node.StoppedReplica;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Damaged and lost files of a {@link ReplicaNode}. */
@Tag("slow")
class GroupRepairTest {
    @TempDir
    Path folder;

    private NodeCluster cluster;

    @AfterEach
    void close() {
        cluster.close();
    }

    @BeforeEach
    void create() throws IOException {
        cluster = new NodeCluster(folder, 4, "inmemory", builder -> builder);
        cluster.add(0, "raft", 1, 2, 3);
        cluster.add(1, "paxos", 2, 3, 4);
        for (int group = 0; group < 2; group++) {
            join(cluster.submit(3, group, "precious command"));
            join(cluster.submit(3, group, "later"));
            assertThat(cluster.commandsAt(3, group)).hasSize(2);
        }
    }

    private void assertIntact() {
        for (int group = 0; group < 2; group++) {
            join(cluster.submit(3, group, "after"));
            assertThat(cluster.commandsAt(3, group)).containsExactly("precious command", "later", "after");
        }
    }

    @Test
    void aDamagedLogIsRepairedFromThePeersOfEachGroup() throws IOException {
        cluster.stop(3);
        assertThat(FileDamage.overwrite(cluster.folder(3), "precious command")).isPositive();

        cluster.reopen(3);

        assertIntact();
    }

    @Test
    void aDamagedGroupWithoutPeersStopsNoOther() throws IOException {
        cluster.add(2, "raft", 3);
        join(cluster.submit(3, 2, "precious command"));

        for (String damaged : List.of("precious command", "later")) {
            cluster.stop(3);
            assertThat(FileDamage.overwrite(cluster.folder(3), damaged)).isPositive();
            ReplicaNode node = cluster.start(3);
            assertThatThrownBy(() -> node.open(2, new Journal()))
                    .hasMessageContaining("group 2 lacks 1 of the commands");
        }
        IntStream.of(0, 1).forEach(group -> cluster.node(3).open(group, cluster.newJournal(3, group)));
        cluster.node(3).destroy(2);
        cluster.stop(3);
        cluster.reopen(3);
        assertIntact();
    }

    @Test
    void aSalvageDoesNotTakeALostCommandForAnEmptyOne() throws IOException {
        cluster.stop(3);
        assertThat(FileDamage.overwrite(cluster.folder(3), "precious command")).isPositive();
        cluster.start(3);
        cluster.stop(3);
        LogListener unused = new LogListener() {
            @Override
            public void durable(long lsn) {}

            @Override
            public void failed(ConsensusError error) {}
        };

        try (StoppedReplica replica = StoppedReplica.in(cluster.folder(3), 0).orElseThrow();
                ReplicaLog log = replica.openLog(0, unused)) {
            assertThatThrownBy(() -> log.replay((lsn, outline) -> log.read(lsn)))
                    .hasMessageContaining("is damaged");
        }
    }

    @Test
    void aPeerWithTheSameGapSuppliesNothing() throws Exception {
        cluster.add(2, "paxos", 1, 2, 3);
        join(cluster.submit(3, 2, "lost twice"));
        for (int id = 1; id <= 3; id++) {
            assertThat(cluster.commandsAt(id, 2)).hasSize(1);
        }
        IntStream.of(1, 2, 3).forEach(cluster::stop);
        for (int id : List.of(2, 3)) {
            assertThat(FileDamage.overwrite(cluster.folder(id), "lost twice")).isPositive();
            cluster.start(id);
        }
        Journal journal = cluster.newJournal(3, 2);
        CompletableFuture<?> opened =
                CompletableFuture.runAsync(() -> cluster.node(3).open(2, journal));
        IntStream.of(2, 3).forEach(id -> cluster.node(id).open(0, cluster.newJournal(id, 0)));
        assertThat(join(cluster.submit(3, 0, "meanwhile"))).isEqualTo("3");
        assertThat(opened).isNotDone();

        cluster.reopen(1);
        join(opened);
        assertThat(cluster.commandsAt(3, 2)).containsExactly("lost twice");
    }

    @Test
    void aDamagedGroupThatHasMissedAnEngineChangeJoinsAgain() throws IOException {
        cluster.stop(3);
        join(cluster.submit(1, 0, "meanwhile"));
        SwitchableEngine leader =
                (SwitchableEngine) cluster.replica(cluster.leader(0), 0).engine();
        join(leader.changeEngine(EngineChange.to("paxos").without(Set.of(NodeId.of(3)))));
        assertThat(FileDamage.overwrite(cluster.folder(3), "precious command")).isPositive();
        ReplicaNode node = cluster.start(3);
        assertThat(cluster.commandsAt(1, 0)).hasSize(3);

        long version = cluster.replica(1, 0).engine().status().membership().version();
        cluster.node(1).changeMembers(0, new MembershipChange(version, cluster.members(1, 2)), NodeCluster.PATIENCE);
        node.remove(0);
        node.join(0, cluster.members(1, 2), cluster.newJournal(3, 0), NodeCluster.PATIENCE);

        assertThat(cluster.commandsAt(3, 0)).containsExactly("precious command", "later", "meanwhile");
    }

    @Test
    void aDamagedGroupThatNoPeerHasCanBeRemovedAtTheStart() throws IOException {
        cluster.stop(3);
        IntStream.of(2, 4).forEach(id -> cluster.node(id).destroy(1));
        assertThat(FileDamage.overwrite(cluster.folder(3), "precious command")).isPositive();

        ReplicaNode node = cluster.start(3, Set.of(1));

        assertThat(node.groups()).containsExactly(0);
        node.open(0, cluster.newJournal(3, 0));
        assertThat(cluster.commandsAt(3, 0)).containsExactly("precious command", "later");
    }

    @Test
    void damagedSnapshotsAreFetchedWhenTheirGroupsOpen() throws IOException {
        for (int group = 0; group < 2; group++) {
            join(cluster.replica(3, group).engine().snapshot());
        }
        cluster.stop(3);
        damageSnapshotsOfThirdNode(2);

        cluster.reopen(3);

        assertIntact();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void noSnapshotIsFetchedFromADivergedReplica(boolean hasRestarted) throws IOException {
        Journal wrong = new Journal();
        cluster.stop(1);
        Replica diverged = cluster.start(1).open(0, wrong);
        join(diverged.read(() -> wrong.commands.set(0, "wrong")));
        join(cluster.replica(3, 0).engine().snapshot());
        join(diverged.typed(wrong).submit("third"));
        join(diverged.read(() -> 0));
        join(diverged.engine().snapshot());
        assertThat(cluster.commandsAt(2, 0)).hasSize(3);
        join(cluster.replica(2, 0).engine().snapshot());
        ConsensusError.Diverged why = new ConsensusError.Diverged(1, Bytes.EMPTY, Bytes.EMPTY);
        DivergenceMark.in(Group.of(diverged).context().storage(), 0).set(why);
        Group.of(diverged).stopFor(why);
        if (hasRestarted) {
            cluster.stop(1);
            cluster.start(1);
        }
        cluster.stop(2);
        cluster.stop(3);
        damageSnapshotsOfThirdNode(1);

        ReplicaNode damaged = cluster.start(3);
        Journal repaired = cluster.newJournal(3, 0);
        CompletableFuture<Replica> opened =
                CompletableFuture.supplyAsync(() -> damaged.open(0, repaired), task -> new Thread(task).start());
        await("several messages of node 1", () -> damaged.links().get(0).received() > 20);
        assertThat(opened).isNotDone();

        cluster.reopen(2);
        join(opened);
        assertThat(cluster.commandsAt(3, 0)).containsExactly("precious command", "later", "third");
    }

    private void damageSnapshotsOfThirdNode(int count) throws IOException {
        List<Path> snapshots = new ArrayList<>();
        try (Stream<Path> files = Files.list(cluster.folder(3))) {
            files.filter(file -> file.getFileName().toString().startsWith("snapshot-"))
                    .forEach(snapshots::add);
        }
        assertThat(snapshots).hasSize(count);
        for (Path snapshot : snapshots) {
            byte[] bytes = Files.readAllBytes(snapshot);
            // The middle of so small a file is padding.
            bytes[bytes.length - 1] ^= 1;
            Files.write(snapshot, bytes);
        }
    }

    @Test
    void aNodeThatHasLostItsFolderStops() throws IOException {
        cluster.stop(3);
        Files.move(cluster.folder(3), folder.resolve("lost"));

        ReplicaNode empty = cluster.start(3);

        await("the node to stop", () -> empty.status().failure().isPresent());
        assertThat(empty.status().failure()).containsInstanceOf(ConsensusError.Amnesia.class);
        assertThatThrownBy(() -> empty.add(0, cluster.members(1, 2, 3), new Journal()))
                .isInstanceOf(ConsensusException.class);
        assertThat(join(cluster.submit(1, 0, "after"))).isEqualTo("3");
    }
}
