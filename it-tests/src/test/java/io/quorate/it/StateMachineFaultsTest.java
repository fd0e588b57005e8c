package io.quorate.it;

import static io.quorate.it.NodeCluster.PATIENCE;
import static io.quorate.it.NodeCluster.join;
import static io.quorate.it.Polling.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.api.Bytes;
import io.quorate.api.Codec;
import io.quorate.api.Concern;
import io.quorate.api.ConsensusEngine;
import io.quorate.api.ConsensusException;
import io.quorate.api.Decision;
import io.quorate.api.DurableStateMachine;
import io.quorate.api.Election;
import io.quorate.api.Member;
import io.quorate.api.NodeId;
import io.quorate.api.Replica;
import io.quorate.api.ReplicaNode;
import io.quorate.api.StateMachine;
import io.quorate.api.StateSnapshot;
import io.quorate.api.TypedStateMachine;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Path;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A fault in an application's state machine does the least harm. */
@Tag("slow")
class StateMachineFaultsTest {

    private static final List<String> ENGINES = List.of("raft", "paxos");
    private static final Bytes COMMAND = Bytes.utf8("a");

    /** Counts its commands, and runs what a test gives it. */
    private static final class Count extends TypedStateMachine<String, Long> {
        final AtomicInteger commands = new AtomicInteger();
        volatile Runnable onExecute = () -> {};
        volatile boolean canSave = true;

        Count() {
            super(Codec.STRING, Codec.LONG);
        }

        @Override
        protected Long execute(String command) {
            long count = commands.incrementAndGet();
            onExecute.run();
            return count;
        }

        @Override
        protected void save(DataOutputStream out) throws IOException {
            if (!canSave) {
                throw new IOException("on purpose");
            }
            out.writeInt(commands.get());
        }

        @Override
        protected void load(DataInputStream in) throws IOException {
            commands.set(in.readInt());
        }
    }

    @TempDir
    Path folder;

    private static List<String> concernsOf(Replica replica) {
        return replica.concerns().stream().map(Concern::kind).toList();
    }

    @ParameterizedTest
    @ValueSource(strings = {"raft", "paxos"})
    void aFailingSaveIsAConcernAndAFollowerCatchesUpFromTheSnapshotBefore(String engine) throws Exception {
        Map<String, String> settings = Map.of(engine.equals("raft") ? "kept_entries" : "kept_slots", "0");
        try (ReplicaGroup group =
                new ReplicaGroup(folder, engine, "inmemory", builder -> builder.engine(engine, settings))) {
            List<Count> states = List.of(new Count(), new Count(), new Count());
            IntStream.of(1, 2).forEach(id -> group.start(id, states.get(id - 1)));
            group.replica(1).found();
            join(group.replica(1).submit(COMMAND));
            for (int id = 1; id <= 2; id++) {
                Replica replica = group.replica(id);
                join(replica.read(() -> 0).thenCompose(read -> replica.admin().snapshot()));
                states.get(id - 1).canSave = false;
                join(replica.submit(COMMAND));
                assertThatThrownBy(() -> join(replica.admin().snapshot())).hasRootCauseMessage("on purpose");
                await("a concern", () -> concernsOf(replica).contains("snapshot-failure"));
            }
            group.start(3, states.get(2));
            assertThat(join(group.replica(3).read(states.get(2).commands::get))).isEqualTo(3);

            states.get(0).canSave = true;
            await("a retry", () -> !concernsOf(group.replica(1)).contains("snapshot-failure"));
        }
    }

    @Test
    void aPlainStateMachineMayCloseTheStreamsOfItsSnapshots() throws IOException {
        try (ReplicaGroup group = new ReplicaGroup(folder, "raft", "inmemory", builder -> builder)) {
            List<Member> alone = group.members().subList(0, 1);
            group.start(1, new Gzipped(), alone);
            join(group.replica(1).submit(COMMAND));
            long position = join(group.replica(1).admin().snapshot());
            group.stop(1);

            Gzipped restarted = new Gzipped();
            group.start(1, restarted, alone);

            assertThat(restarted.restored).isEqualTo("up to " + position);
        }
    }

    /** Its state is its position. */
    private static final class Gzipped implements StateMachine {
        private volatile long position;
        volatile String restored = "";

        @Override
        public long lastApplied() {
            return position;
        }

        @Override
        public List<Bytes> apply(List<Decision> decisions) {
            position = decisions.get(decisions.size() - 1).position();
            return Collections.nCopies(decisions.size(), Bytes.EMPTY);
        }

        @Override
        public StateSnapshot prepareSnapshot() {
            long captured = position;
            return new StateSnapshot() {
                @Override
                public long position() {
                    return captured;
                }

                @Override
                public void writeTo(OutputStream out) throws IOException {
                    try (DataOutputStream data = new DataOutputStream(new GZIPOutputStream(out))) {
                        data.writeUTF("up to " + captured);
                    }
                }

                @Override
                public void close() {}
            };
        }

        @Override
        public void restore(long to, InputStream in) throws IOException {
            try (DataInputStream data = new DataInputStream(new GZIPInputStream(in))) {
                restored = data.readUTF();
            }
            position = to;
        }

        @Override
        public void close() {}
    }

    /** The groups run side by side, one with each engine, since each step takes seconds. */
    @Test
    void aLeaderThatHangsHandsOverAndAppliesNothingOnceItIsClosed() throws IOException {
        CompletableFuture<Void> gate = new CompletableFuture<>();
        try (NodeCluster cluster = new NodeCluster(folder, 3, "inmemory", builder -> builder.balanceLeaders(false))) {
            List<Count> hung = List.of(new Count(), new Count());
            for (int group = 0; group < 2; group++) {
                addLedByFirstNode(cluster, group, hung.get(group));
                hung.get(group).onExecute = gate::join;
                cluster.replica(1, group).engine().proposeAll(Collections.nCopies(5, COMMAND));
            }
            for (int group = 0; group < 2; group++) {
                Replica stalled = cluster.replica(1, group);
                await("a concern", () -> concernsOf(stalled).contains("state-machine-stalled"));
                join(cluster.replica(2, group).submit(COMMAND));
                assertThat(cluster.leader(group)).isNotEqualTo(1);
                ConsensusEngine leader =
                        cluster.replica(cluster.leader(group), group).engine();
                assertThatThrownBy(() -> join(leader.transferLeadership(NodeId.of(1))))
                        .hasMessageContaining("its state machine hangs");
            }
            assertThat(cluster.node(1).status().stalled()).isEqualTo(2);

            cluster.stop(1);
            ReplicaNode restarted = cluster.start(1);
            assertThatThrownBy(() -> restarted.open(0, new Count()))
                    .hasMessageContaining("is still in its state machine");
            gate.complete(null);
            for (int group = 0; group < 2; group++) {
                Count fresh = new Count();
                Replica reopened = openOnceFree(restarted, group, fresh);
                assertThat(join(reopened.read(fresh.commands::get))).isEqualTo(7);
                assertThat(hung.get(group).commands).hasValue(2);
            }
        } finally {
            gate.complete(null);
        }
    }

    private static void addLedByFirstNode(NodeCluster cluster, int group, Count first) {
        for (int id = 1; id <= 3; id++) {
            Map<String, String> settings = Map.of("priority", id == 1 ? "100" : "50");
            Count state = id == 1 ? first : new Count();
            cluster.node(id).add(group, cluster.members(1, 2, 3), state, ENGINES.get(group), settings);
        }
        Replica replica = cluster.replica(1, group);
        join(replica.submit(COMMAND));
        NodeCluster.lead(replica, 1);
        join(replica.read(() -> 0));
    }

    private static Replica openOnceFree(ReplicaNode node, int group, Count state) {
        await("the old call to return", () -> {
            try {
                node.open(group, state);
                return true;
            } catch (ConsensusException refused) {
                return false;
            }
        });
        return node.replica(group).orElseThrow();
    }

    @Test
    void aSleepingFollowerReportsItsHang() throws IOException {
        CompletableFuture<Void> gate = new CompletableFuture<>();
        try (NodeCluster cluster = new NodeCluster(folder, 3, "inmemory", builder -> builder)) {
            Count hung = new Count();
            hung.onExecute = gate::join;
            for (int id = 1; id <= 3; id++) {
                Map<String, String> settings = Map.of("priority", id == 3 ? "0" : "100");
                cluster.node(id).add(0, cluster.members(1, 2, 3), id == 3 ? hung : new Count(), "raft", settings);
            }
            join(cluster.replica(1, 0).submit(COMMAND));
            await("the stall", () -> cluster.node(3).status().stalled() == 1);
            cluster.awaitSleep();
            gate.complete(null);
            await("its end", () -> concernsOf(cluster.replica(3, 0)).isEmpty());
        } finally {
            gate.complete(null);
        }
    }

    @Test
    void aStateOnDiskCommitsNothingAfterItsReplicaWasClosed() throws Exception {
        try (ReplicaGroup group = new ReplicaGroup(folder, "raft", "inmemory", builder -> builder)) {
            group.start(1, 2);
            ClosingStore store = new ClosingStore();
            group.start(3, store);
            store.replica.complete(group.replica(3));
            join(group.replica(1).submit(COMMAND));
            Thread applier = store.closed.join();
            applier.join(PATIENCE.toMillis());
            assertThat(applier.isAlive()).isFalse();
            assertThat(store.commitsAfterClose).hasValue(0);
            assertThatThrownBy(() -> group.start(3, store)).hasMessageContaining("uncommitted");
        }
    }

    /** A state on disk whose first command closes its replica. */
    private static final class ClosingStore implements DurableStateMachine {
        final CompletableFuture<Replica> replica = new CompletableFuture<>();
        final CompletableFuture<Thread> closed = new CompletableFuture<>();
        final AtomicInteger commitsAfterClose = new AtomicInteger();
        private final Map<Bytes, Bytes> rows = new HashMap<>();
        private volatile long position;

        @Override
        public Bytes execute(Decision decision) {
            replica.join().close();
            closed.complete(Thread.currentThread());
            return Bytes.EMPTY;
        }

        @Override
        public void commit(long to, Map<Bytes, Optional<Bytes>> changed) {
            commitsAfterClose.addAndGet(closed.isDone() ? 1 : 0);
            changed.forEach((key, value) -> rows.compute(key, (any, old) -> value.orElse(null)));
            position = to;
        }

        @Override
        public Map<Bytes, Bytes> sessionRows() {
            return Map.copyOf(rows);
        }

        @Override
        public long lastApplied() {
            return position;
        }

        @Override
        public StateSnapshot prepareSnapshot() {
            throw new UnsupportedOperationException();
        }

        @Override
        public void restore(long to, InputStream in) {
            throw new UnsupportedOperationException();
        }

        @Override
        public void close() {}
    }

    @ParameterizedTest
    @ValueSource(strings = {"raft", "paxos"})
    void aLeaderIsElectedOnlyOnceItHasAppliedAllEarlierCommands(String engine) throws IOException {
        try (NodeCluster cluster = new NodeCluster(folder, 1, "inmemory", builder -> builder)) {
            ReplicaNode node = cluster.node(1);
            try (Replica first = node.add(0, cluster.members(1), new Count(), engine, Map.of())) {
                IntStream.range(0, 20).forEach(i -> join(first.submit(COMMAND)));
            }
            CompletableFuture<Void> gate = new CompletableFuture<>();
            Count state = new Count();
            state.onExecute = gate::join;
            Replica replica = node.open(0, state);
            CompletableFuture<Integer> seen = new CompletableFuture<>();
            try (Election election = Election.builder(replica)
                    .onElected(token -> seen.complete(state.commands.get()))
                    .start()) {
                await("leadership", () -> seen.isDone() || hasAskedForItsToken(replica));
                assertThat(election.token()).isEmpty();
                gate.complete(null);
                assertThat(seen.join()).isEqualTo(20);
            } finally {
                gate.complete(null);
            }
        }
    }

    private static boolean hasAskedForItsToken(Replica replica) {
        return replica.engine().status().leading()
                && replica.engine().counters().getOrDefault("proposals", 0L)
                                + replica.engine().counters().getOrDefault("reads", 0L)
                        > 0;
    }
}
