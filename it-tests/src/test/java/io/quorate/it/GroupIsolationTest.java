package io.quorate.it;

import static io.quorate.it.NodeCluster.join;
import static io.quorate.it.Polling.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.api.Bytes;
import io.quorate.api.Codec;
import io.quorate.api.NodeLimits;
import io.quorate.api.ProposalResult;
import io.quorate.api.Replica;
import io.quorate.api.ReplicaNode;
import io.quorate.api.TypedStateMachine;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The groups of a {@link ReplicaNode} do not harm each other. */
@Tag("slow")
class GroupIsolationTest {
    private static final int MIB = 1 << 20;
    private static final Codec<Bytes> VERBATIM = Codec.of(Bytes::toByteArray, Bytes::wrap);
    private static final Bytes LARGE = Bytes.wrap(new byte[MIB / 4]);

    /** Keeps nothing, and runs an action for each command and each snapshot that it loads. */
    private static final class Sink extends TypedStateMachine<Bytes, Bytes> {
        private final Runnable action;
        private final Runnable onSave;

        /** A replica also saves the empty state, before its first command. */
        private boolean isEmpty = true;

        Sink(Runnable action) {
            this(action, () -> {});
        }

        Sink(Runnable action, Runnable onSave) {
            super(VERBATIM, VERBATIM);
            this.action = action;
            this.onSave = onSave;
        }

        @Override
        protected Bytes execute(Bytes command) {
            isEmpty = false;
            action.run();
            return Bytes.EMPTY;
        }

        @Override
        protected void save(DataOutputStream out) {
            if (!isEmpty) {
                onSave.run();
            }
        }

        @Override
        protected void load(DataInputStream in) {
            action.run();
        }
    }

    @TempDir
    Path folder;

    private NodeCluster cluster;

    @AfterEach
    void close() {
        cluster.close();
    }

    @ParameterizedTest
    @CsvSource({"raft,true", "paxos,false"})
    void theLogIsFreedBesideAQuietGroup(String engine, boolean isQuietOpen) throws IOException {
        cluster = new NodeCluster(
                folder,
                3,
                "inmemory",
                builder -> builder.storageSettings(Map.of("segment_bytes", "2MiB"))
                        .limits(NodeLimits.DEFAULT.withLogBytes(2 * MIB)));
        cluster.add(1, engine, 1, 2, 3);
        join(cluster.submit(1, 1, "quiet"));
        if (!isQuietOpen) {
            cluster.replica(1, 1).close();
        }
        IntStream.of(1, 2, 3)
                .forEach(id -> cluster.node(id).add(0, cluster.members(1, 2, 3), new Sink(() -> {}), engine, Map.of()));

        for (int i = 0; i < 76; i++) {
            join(cluster.replica(1, 0).submit(LARGE));
        }

        await(
                "the log of 19 MiB to shrink",
                () -> IntStream.of(1, 2, 3)
                        .allMatch(id -> cluster.node(id).status().logBytes() <= 8 * MIB));
        IntStream.of(1, 2, 3).forEach(cluster::stop);
        try (Stream<Path> files = Files.walk(cluster.folder(1))) {
            assertThat(files.mapToLong(file -> file.toFile().length()).sum()).isLessThan(16 * MIB);
        }
        IntStream.of(1, 2, 3).forEach(id -> cluster.start(id).open(1, cluster.newJournal(id, 1)));
        assertThat(cluster.commandsAt(1, 1)).containsExactly("quiet");
    }

    @Test
    void aBlockedStateMachineTakesAtMostItsShareOfMemory() throws IOException {
        cluster = new NodeCluster(
                folder, 1, "inmemory", builder -> builder.limits(NodeLimits.DEFAULT.withRequestBytes(20 * MIB)));
        CompletableFuture<Void> gate = new CompletableFuture<>();
        Replica blocked = cluster.node(1).add(0, cluster.members(1), new Sink(gate::join));
        cluster.add(1, "raft", 1);
        cluster.leader(0);

        List<CompletionStage<ProposalResult>> results =
                IntStream.range(0, 80).mapToObj(i -> blocked.propose(LARGE)).toList();

        // Half of the budget; the window of 2 MiB counts at the engine as well.
        assertThat(cluster.node(1).status().requestBytes()).isBetween(8L * MIB, 12L * MIB);
        assertThat(join(results.get(79))).asString().contains("share of the node's memory");
        assertThat(join(cluster.submit(1, 1, "x".repeat(60_000)))).isEqualTo("1");
        gate.complete(null);
        results.forEach(NodeCluster::join);
        await("the memory to be free", () -> cluster.node(1).status().requestBytes() == 0);
    }

    @Test
    void aBlockedQueryHoldsUpNoOtherGroup() throws IOException {
        cluster = new NodeCluster(folder, 3, "inmemory", builder -> builder);
        IntStream.range(0, 6).forEach(group -> cluster.add(group, "raft", 1, 2, 3));
        CompletableFuture<Void> gate = new CompletableFuture<>();
        CompletableFuture<Void> entered = new CompletableFuture<>();
        Supplier<Void> query = () -> {
            entered.complete(null);
            return gate.join();
        };

        // The caller's thread runs the query if the barrier completes at once.
        CompletionStage<Void> read = CompletableFuture.supplyAsync(
                        () -> cluster.replica(1, 0).read(query))
                .thenCompose(stage -> stage);

        entered.join();
        IntStream.range(1, 6).forEach(group -> join(cluster.submit(1, group, "a")));
        gate.complete(null);
        join(read);
    }

    @Test
    void blockedSnapshotsHoldUpNoOtherGroups() throws IOException {
        cluster = new NodeCluster(folder, 1, "inmemory", builder -> builder);
        CompletableFuture<Void> gate = new CompletableFuture<>();
        AtomicInteger saving = new AtomicInteger();
        for (int group = 0; group < 4; group++) {
            Replica blocked = cluster.node(1).add(group, cluster.members(1), new Sink(() -> {}, () -> {
                saving.incrementAndGet();
                gate.join();
            }));
            join(blocked.submit(LARGE));
            blocked.engine().snapshot();
        }
        await("all permits to be taken", () -> saving.get() == 4);
        cluster.add(4, "raft", 1);
        join(cluster.submit(1, 4, "a"));

        assertThat(join(cluster.replica(1, 4).engine().snapshot())).isPositive();
        gate.complete(null);
    }

    @Test
    void aNodeGetsNoLeadershipsOfGroupsWhoseStateMachinesAreStuck() throws IOException {
        cluster = new NodeCluster(folder, 3, "inmemory", builder -> builder);
        cluster.stop(3);
        for (int group = 0; group < 12; group++) {
            for (int id = 1; id <= 2; id++) {
                cluster.node(id)
                        .add(group, cluster.members(1, 2, 3), new Sink(() -> {}))
                        .found();
            }
        }
        IntStream.range(0, 12)
                .mapToObj(group -> cluster.replica(1, group).submit(Bytes.utf8("a")))
                .toList()
                .forEach(NodeCluster::join);
        CompletableFuture<Void> gate = new CompletableFuture<>();

        ReplicaNode third = cluster.start(3);
        IntStream.range(0, 12)
                .forEach(group ->
                        third.add(group, cluster.members(1, 2, 3), new Sink(group < 6 ? gate::join : () -> {})));

        try {
            await("node 3 to get leaderships", () -> third.status().leading() >= 2);
            cluster.awaitSleep();

            assertThat(IntStream.range(0, 6).map(cluster::leader)).doesNotContain(3);
        } finally {
            gate.complete(null);
        }
    }

    @Test
    void aGroupWhoseStateFailsToLoadCanBeOpenedAgain() throws IOException {
        cluster = new NodeCluster(folder, 1, "inmemory", builder -> builder);
        cluster.add(0, "raft", 1);
        join(cluster.submit(1, 0, "a"));
        join(cluster.replica(1, 0).engine().snapshot());
        cluster.replica(1, 0).close();
        Sink broken = new Sink(() -> {
            throw new NoClassDefFoundError("missing on purpose");
        });

        assertThatThrownBy(() -> cluster.node(1).open(0, broken)).hasStackTraceContaining("missing on purpose");

        cluster.node(1).open(0, cluster.newJournal(1, 0));
        assertThat(cluster.commandsAt(1, 0)).containsExactly("a");
    }

    @Test
    void aFailingStateMachineStopsOnlyItsOwnReplica() throws IOException {
        cluster = new NodeCluster(folder, 3, "inmemory", builder -> builder);
        cluster.add(1, "raft", 1, 2, 3);
        Replica failing = cluster.node(1).add(0, cluster.members(1, 2, 3), new Sink(() -> {
            throw new UncheckedIOException(new IOException("broken on purpose"));
        }));
        IntStream.of(2, 3).forEach(id -> cluster.node(id).add(0, cluster.members(1, 2, 3), new Sink(() -> {})));

        join(cluster.replica(2, 0).submit(Bytes.utf8("a")));

        await("the failure", () -> failing.engine().status().failure().isPresent());
        assertThat(cluster.node(1).status().failed()).isEqualTo(1);
        assertThat(join(cluster.submit(1, 1, "b"))).isEqualTo("1");
        failing.close();
        AtomicInteger applied = new AtomicInteger();
        Replica reopened = cluster.node(1).open(0, new Sink(applied::incrementAndGet));
        assertThat(join(reopened.read(applied::get))).isEqualTo(1);
    }
}
