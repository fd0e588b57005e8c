package io.quorate.it;

import static io.quorate.it.NodeCluster.join;

import io.quorate.api.Bytes;
import io.quorate.api.Member;
import io.quorate.api.NodeId;
import io.quorate.api.Replica;
import io.quorate.api.ReplicaNode;
import io.quorate.api.StateMachine;
import io.quorate.api.SubmitLimits;
import io.quorate.api.TransactionalStateMachine;
import io.quorate.support.OpenParts;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;

/** Three replicas of {@link DiskLetters}, on their own or each on a {@link ReplicaNode}. */
final class DiskGroup implements AutoCloseable {

    /** Opens the state machine in a folder. */
    interface Opener {
        StateMachine open(Path folder) throws IOException;
    }

    private record Running(Replica replica, StateMachine state, OpenParts parts) {}

    final List<Member> members;

    private final Path folder;
    private final String engine;
    private final boolean isOnNodes;
    private final Map<Integer, Running> running = new TreeMap<>();
    private Opener opener;

    DiskGroup(Path folder, String engine, boolean isOnNodes, Opener opener) {
        String host = UUID.randomUUID().toString();
        this.members = Member.voters(host + ":1", host + ":2", host + ":3");
        this.folder = folder;
        this.engine = engine;
        this.isOnNodes = isOnNodes;
        this.opener = opener;
    }

    void use(Opener next) {
        opener = next;
    }

    Path log(int id) {
        return folder.resolve("log-" + id);
    }

    Path database(int id) {
        return folder.resolve("database-" + id);
    }

    /** Starts founders of a group of three, or any stopped replicas. */
    void start(int... ids) throws IOException {
        for (int id : ids) {
            start(id, members);
        }
    }

    void start(int id, List<Member> founders) throws IOException {
        start(
                id,
                founders,
                (node, state) ->
                        node.groups().isEmpty() ? node.add(0, founders, state, engine, Map.of()) : node.open(0, state));
    }

    /** Starts a replica, and makes it a member. */
    void add(int id) throws IOException {
        start(id, members, (node, state) -> node.join(0, members, state, NodeCluster.PATIENCE));
        if (!isOnNodes) {
            join(replica(running.keySet().iterator().next()).admin().add(members.get(id - 1)));
        }
    }

    private void start(int id, List<Member> listed, BiFunction<ReplicaNode, StateMachine, Replica> onNode)
            throws IOException {
        StateMachine state = opener.open(database(id));
        running.put(id, OpenParts.open(parts -> {
            parts.add(state);
            Replica replica = isOnNodes
                    ? onNode.apply(parts.add(startNode(id)), state)
                    : parts.add(startAlone(id, listed, state));
            return new Running(replica, state, parts);
        }));
    }

    private ReplicaNode startNode(int id) {
        return ReplicaNode.builder(NodeId.of(id), members, log(id))
                .transport("inmemory")
                .storageSettings(ReplicaGroup.SMALL_SEGMENTS)
                .limits(SubmitLimits.DEFAULT.withTimeout(NodeCluster.PATIENCE))
                .start();
    }

    private Replica startAlone(int id, List<Member> listed, StateMachine state) {
        return Replica.builder(NodeId.of(id), listed, log(id), state)
                .engine(engine)
                .transport("inmemory")
                .storage("wal", ReplicaGroup.SMALL_SEGMENTS)
                .limits(SubmitLimits.DEFAULT.withTimeout(Duration.ofSeconds(60)))
                .start();
    }

    void stop(int... ids) {
        for (int id : ids) {
            running.remove(id).parts.close();
        }
    }

    Replica replica(int id) {
        return running.get(id).replica;
    }

    CompletionStage<String> submit(int id, String key, String letter) {
        return running.get(id).state instanceof TransactionalStateMachine<?, ?, ?> typed
                ? replica(id).submit(key, Bytes.utf8(letter)).thenApply(result -> (String) typed.decodeResult(result))
                : replica(id).submit(key, Bytes.utf8(letter)).thenApply(Bytes::toUtf8);
    }

    String submit(int id, String letter) {
        return join(submit(id, UUID.randomUUID().toString(), letter));
    }

    /** A linearizable read. */
    String textAt(int id) {
        StateMachine state = running.get(id).state;
        return join(replica(id).read(() -> DiskLetters.textOf(state)));
    }

    List<String> texts() {
        return running.keySet().stream().map(this::textAt).toList();
    }

    @Override
    public void close() {
        List.copyOf(running.keySet()).forEach(this::stop);
    }
}
