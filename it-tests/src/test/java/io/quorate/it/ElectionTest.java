package io.quorate.it;

import static io.quorate.it.Polling.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.api.Codec;
import io.quorate.api.Election;
import io.quorate.api.ElectionBuilder;
import io.quorate.api.EngineStatus;
import io.quorate.api.Member;
import io.quorate.api.NodeId;
import io.quorate.api.Replica;
import io.quorate.api.TypedStateMachine;
import io.quorate.process.UnusedPorts;
import io.quorate.runtime.generation.EngineChange;
import io.quorate.runtime.generation.SwitchableEngine;
import io.quorate.runtime.generation.SwitchableEngineFactory;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Elections with real engines, connections and files. */
@Tag("slow")
class ElectionTest {

    private static final long DEPOSED = -1;

    /** A callback: {@code onElected} with its token, or {@code onDeposed}. */
    private record Call(NodeId node, long token) {}

    @TempDir
    Path folder;

    private final BlockingQueue<Call> calls = new LinkedBlockingQueue<>();
    private final Map<NodeId, Election> elections = new TreeMap<>();
    private final List<Replica> given = new ArrayList<>();
    private List<Member> members;
    private long newestToken;

    @AfterEach
    void closeAll() {
        elections.values().forEach(Election::close);
        given.forEach(Replica::close);
    }

    @ParameterizedTest
    @ValueSource(strings = {"raft", "paxos"})
    void theWorkStopsBeforeAnotherInstanceTakesOver(String engine) throws Exception {
        NodeId first = startWithoutTimeouts(engine);
        assertThat(elections.get(first).token()).hasValue(newestToken);

        assertThat(elections.get(first).resign().toCompletableFuture().join()).isTrue();
        expectDeposed(first);
        NodeId second = expectElected();
        assertThat(second).isNotEqualTo(first);
        assertThat(elections.get(first).token()).isEmpty();
        assertThat(elections.get(first).resign().toCompletableFuture().join()).isFalse();
        awaitFollowers(second);

        elections.remove(second).close();
        expectDeposed(second);
        assertThat(expectElected()).isNotEqualTo(second);
    }

    @ParameterizedTest
    @ValueSource(strings = {"raft", "paxos"})
    void tokensGrowOverResignationsRestartsAndChangesOfEngine(String engine) throws Exception {
        NodeId self = voters(1).get(0).id();
        Election election = start(self, builder(self, engine, Map.of()));
        expectElected();

        assertThat(election.resign().toCompletableFuture().join())
                .as("a successor")
                .isFalse();
        expectDeposed(self);
        expectElected();

        ((SwitchableEngine) election.replica().engine())
                .changeEngine(EngineChange.to(engine.equals("raft") ? "paxos" : "raft"))
                .toCompletableFuture()
                .join();
        expectDeposed(self);
        expectElected();

        election.replica().engine().snapshot().toCompletableFuture().join();
        election.close();
        expectDeposed(self);
        start(self, builder(self, engine, Map.of()));
        expectElected();
    }

    @ParameterizedTest
    @ValueSource(strings = {"raft", "paxos"})
    void aMajorityElectsAndALeaderWithoutOneIsDeposed(String engine) throws Exception {
        for (Member member : voters(3).subList(0, 2)) {
            start(member.id(), builder(member.id(), engine, Map.of())).replica().found();
        }
        NodeId leader = expectElected();
        NodeId other = NodeId.of(3 - leader.value());

        elections.remove(other).close();

        await(() -> elections.get(leader).leader().isEmpty() && isNobodyElected());
        assertThat(elections.get(leader).token()).isEmpty();
    }

    /** Whether each {@code onElected}, including one that was taken, has had its {@code onDeposed}. */
    private boolean isNobodyElected() {
        List<Call> left = new ArrayList<>(calls);
        return left.stream().filter(call -> call.token == DEPOSED).count() * 2 == left.size() + 1;
    }

    @Test
    void anInstanceWhoseWorkCannotStartResigns() throws Exception {
        NodeId self = voters(1).get(0).id();
        AtomicBoolean isFirst = new AtomicBoolean(true);
        start(self, builder(self, "raft", Map.of()).onElected(token -> {
            if (isFirst.getAndSet(false)) {
                throw new IllegalStateException("planned by the test");
            }
        }));
        expectElected();
        expectDeposed(self);
        expectElected();
    }

    @Test
    void aReplicaThatHasCaughtUpByASnapshotIsElectedWithoutTheOldLeader() throws Exception {
        voters(3);
        Replica first = startBeside(1, "100");
        Replica second = startBeside(2, "0");
        first.found();
        expectElected();
        first.propose(Codec.LONG.encode(0L)).toCompletableFuture().join();
        for (Replica replica : List.of(first, second)) {
            replica.read(() -> 0)
                    .thenCompose(read -> replica.engine().snapshot())
                    .toCompletableFuture()
                    .join();
        }
        Replica late = startBeside(3, "100");
        await(() -> late.engine().status().snapshotPosition() > 0);

        elections.remove(NodeId.of(1)).close();
        first.close();

        await(() -> elections.get(NodeId.of(3)).token().isPresent());
    }

    private Replica startBeside(int id, String priority) {
        NodeId self = NodeId.of(id);
        Replica replica = Replica.builder(self, members, folder.resolve("node-" + self), new Count())
                .engine("raft", Map.of("kept_entries", "0", "priority", priority))
                .transport("thrift")
                .storage("wal", ReplicaGroup.SMALL_SEGMENTS)
                .start();
        given.add(replica);
        start(self, recording(self, Election.builder(replica)));
        return replica;
    }

    @Test
    void aCallbackCanCloseItsElection() throws Exception {
        NodeId self = voters(1).get(0).id();
        CompletableFuture<Election> started = new CompletableFuture<>();
        started.complete(start(
                self,
                builder(self, "raft", Map.of())
                        .onElected(token -> started.join().close())));
        expectElected();
        expectDeposed(self);
        started.join().ended().toCompletableFuture().join();
        await(() -> started.join().replica().engine().status().health() == EngineStatus.Health.CLOSED);
        assertThat(started.join().resign().toCompletableFuture().join()).isFalse();
    }

    @Test
    void anApplicationsReplicasElectWithoutShowingItToTheirState() throws Exception {
        Map<NodeId, Count> counts = new TreeMap<>();
        for (Member member : voters(3)) {
            NodeId self = member.id();
            counts.put(self, new Count());
            Replica replica = Replica.builder(self, members, folder.resolve("node-" + self), counts.get(self))
                    .engine("raft")
                    .transport("thrift")
                    .storage("wal", ReplicaGroup.SMALL_SEGMENTS)
                    .start();
            given.add(replica);
            start(self, recording(self, Election.builder(replica)));
        }
        NodeId first = expectElected();
        Replica stopped = elections.get(first).replica();
        assertThatThrownBy(() -> Election.builder(stopped).replica(own -> {}))
                .isInstanceOf(IllegalStateException.class);
        // A group with such a command is stricter about members that do not answer.
        stopped.propose(counts.get(first).encodeCommand(0L))
                .toCompletableFuture()
                .join();

        elections.remove(first).close();
        assertThat(stopped.typed(counts.get(first))
                        .read(() -> 1)
                        .toCompletableFuture()
                        .join())
                .as("it stays open")
                .isOne();
        stopped.close();

        await(() -> elections.values().stream()
                .anyMatch(election -> election.token().isPresent()));
        NodeId other = elections.keySet().iterator().next();
        assertThat(elections
                        .get(other)
                        .replica()
                        .read(() -> counts.get(other).commands)
                        .toCompletableFuture()
                        .join())
                .isLessThan(2);
    }

    /** Starts three instances that never elect by a timeout, so only a hand-over explains a new leader. */
    private NodeId startWithoutTimeouts(String engine) throws Exception {
        Map<String, String> settings = engine.equals("raft")
                ? Map.of("election_timeout_min", "1m", "election_timeout_max", "2m", "disk_stall_timeout", "5m")
                : Map.of("election_timeout", "1m");
        for (Member member : voters(3)) {
            // The pause gives a premature successor the time to be seen.
            start(member.id(), builder(member.id(), engine, settings).onDeposed(() -> pause(200)));
        }
        while (elections.values().stream()
                .allMatch(election -> election.leader().isEmpty())) {
            elections.get(NodeId.of(1)).replica().engine().campaign();
            pause(200);
        }
        NodeId leader = expectElected();
        awaitFollowers(leader);
        return leader;
    }

    private void awaitFollowers(NodeId leader) {
        await(() -> elections.values().stream()
                .allMatch(election -> election.leader().filter(leader::equals).isPresent()));
    }

    private List<Member> voters(int count) throws IOException {
        members = Member.voters(UnusedPorts.find(count).stream()
                .map(port -> "127.0.0.1:" + port)
                .toArray(String[]::new));
        return members;
    }

    private ElectionBuilder builder(NodeId self, String engine, Map<String, String> settings) {
        return recording(self, Election.builder(self, members, folder.resolve("node-" + self)))
                .replica(replica -> replica.engine(engine, settings)
                        .transport("thrift")
                        .storage("wal", ReplicaGroup.SMALL_SEGMENTS)
                        .engineFactory(new SwitchableEngineFactory()));
    }

    private ElectionBuilder recording(NodeId self, ElectionBuilder builder) {
        return builder.onElected(token -> calls.add(new Call(self, token)))
                .onDeposed(() -> calls.add(new Call(self, DEPOSED)));
    }

    private Election start(NodeId self, ElectionBuilder builder) {
        elections.put(self, builder.start());
        return elections.get(self);
    }

    private NodeId expectElected() throws InterruptedException {
        Call call = next();
        assertThat(call.token).as("the token of %s", call).isGreaterThan(newestToken);
        newestToken = call.token;
        return call.node;
    }

    private void expectDeposed(NodeId node) throws InterruptedException {
        assertThat(next()).isEqualTo(new Call(node, DEPOSED));
    }

    private Call next() throws InterruptedException {
        Call call = calls.poll(50, TimeUnit.SECONDS);
        assertThat(call).as("a callback before any election timeout").isNotNull();
        return call;
    }

    private static void pause(long millis) {
        try {
            Thread.sleep(millis);
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Counts its commands, and stops its replica at one that is not a number. */
    private static final class Count extends TypedStateMachine<Long, Long> {
        private long commands;

        Count() {
            super(Codec.LONG, Codec.LONG);
        }

        @Override
        protected Long execute(Long number) {
            return ++commands;
        }

        @Override
        protected void save(DataOutputStream out) throws IOException {
            out.writeLong(commands);
        }

        @Override
        protected void load(DataInputStream in) throws IOException {
            commands = in.readLong();
        }
    }
}
