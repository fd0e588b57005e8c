package io.quorate.it;

import static io.quorate.it.NodeCluster.join;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.quorate.api.ConsensusError;
import io.quorate.api.ConsensusException;
import io.quorate.api.Member;
import io.quorate.api.NodeId;
import io.quorate.api.Replica;
import io.quorate.api.ReplicaNode;
import io.quorate.api.StateMachine;
import io.quorate.support.OpenParts;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Supplier;

/**
 * A group with one voter, as a {@link Replica} or on a {@link ReplicaNode}. Its replicas are started with a context
 * class loader that no thread of the test or of the node has.
 */
final class TrialGroup implements AutoCloseable {

    /** A voter that leads at once, and keeps no log behind its snapshot. */
    private static final Map<String, String> RAFT = Map.of(
            "kept_entries",
            "0",
            "heartbeat_interval",
            "5ms",
            "election_timeout_min",
            "25ms",
            "election_timeout_max",
            "30ms");

    private static final Map<String, String> PAXOS =
            Map.of("kept_slots", "0", "heartbeat_interval", "5ms", "election_timeout", "25ms");

    private final ClassLoader loader = new ClassLoader(TrialGroup.class.getClassLoader()) {};
    private final OpenParts parts = new OpenParts();
    private final Path folder;
    private final String engine;
    private final Map<String, String> settings;
    private final Member voter;
    private final Member learner;

    /** Null for a replica on its own. */
    private final ReplicaNode node;

    TrialGroup(Path folder, String engine, boolean isOnNode) {
        String host = UUID.randomUUID().toString();
        this.folder = folder;
        this.engine = engine;
        this.settings = engine.equals("raft") ? RAFT : PAXOS;
        this.voter = Member.voter(NodeId.of(1), host + ":1");
        this.learner = new Member(NodeId.of(2), host + ":2", "", Member.Role.LEARNER);
        this.node = isOnNode ? startNode(voter) : null;
    }

    ClassLoader loader() {
        return loader;
    }

    /** Starts the voter, or starts it again. */
    Replica start(StateMachine state) {
        return withLoader(() -> node == null
                ? startAlone(voter, List.of(voter), state)
                : node.add(0, List.of(voter), state, engine, settings));
    }

    /** Adds a replica that needs the voter's snapshot, and returns why it stops. */
    ConsensusError failureOfLearner(Replica leader, StateMachine state) {
        if (node != null) {
            ReplicaNode other = startNode(learner);
            Supplier<Replica> joining = () -> other.join(0, List.of(voter), state, NodeCluster.PATIENCE);
            return catchThrowableOfType(ConsensusException.class, () -> withLoader(joining))
                    .error();
        }
        join(leader.admin().add(learner));
        Replica added = withLoader(() -> startAlone(learner, List.of(voter, learner), state));
        Polling.await("the stop", () -> added.failure().isPresent());
        return added.failure().orElseThrow();
    }

    private Replica startAlone(Member self, List<Member> members, StateMachine state) {
        return parts.add(Replica.builder(self.id(), members, folderOf(self), state)
                .engine(engine, settings)
                .transport("inmemory")
                .storage("wal", ReplicaGroup.SMALL_SEGMENTS)
                .digestInterval(Duration.ZERO)
                .start());
    }

    private ReplicaNode startNode(Member self) {
        List<Member> nodes = List.of(voter, Member.voter(learner.id(), learner.address()));
        return parts.add(ReplicaNode.builder(self.id(), nodes, folderOf(self))
                .transport("inmemory")
                .storageSettings(ReplicaGroup.SMALL_SEGMENTS)
                .digestInterval(Duration.ZERO)
                .start());
    }

    private Path folderOf(Member member) {
        return folder.resolve("node-" + member.id());
    }

    private <T> T withLoader(Supplier<T> start) {
        Thread thread = Thread.currentThread();
        ClassLoader before = thread.getContextClassLoader();
        thread.setContextClassLoader(loader);
        try {
            return start.get();
        } finally {
            thread.setContextClassLoader(before);
        }
    }

    @Override
    public void close() {
        parts.close();
    }
}
