package io.quorate.server.node;

import io.quorate.api.Bytes;
import io.quorate.api.ConsensusError;
import io.quorate.api.ConsensusException;
import io.quorate.api.EngineProvider;
import io.quorate.api.Member;
import io.quorate.api.Providers;
import io.quorate.api.Storage;
import io.quorate.api.StorageContext;
import io.quorate.api.StorageProvider;
import io.quorate.api.support.DirectoryLock;
import io.quorate.kv.KvErrorCode;
import io.quorate.kv.protocol.KvConnection;
import io.quorate.kv.protocol.KvFailure;
import io.quorate.kv.protocol.KvSecurity;
import io.quorate.kv.v1.MemberStatus;
import io.quorate.kv.v1.StateReply;
import io.quorate.kv.v1.StateRequest;
import io.quorate.kv.v1.StatusReply;
import io.quorate.runtime.generation.Engines;
import io.quorate.runtime.generation.JoinPoint;
import io.quorate.runtime.history.HistoryStore;
import io.quorate.server.config.DeploymentMode;
import io.quorate.server.config.NodeConfig;
import io.quorate.server.config.NodeFolder;
import io.quorate.server.digest.Rebuild;
import io.quorate.server.digest.StateReceiver;
import io.quorate.server.http.RepairProbes;
import io.quorate.server.peer.CurrentMembers;
import io.quorate.server.peer.PeerConnections;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Creates a new storage for a stopped node that has lost its data, from a {@link JoinPoint} that
 * the leader sends. This works only while the node is a learner, which {@code quorate cluster
 * replace} arranges.
 */
public final class NodeRejoin {

    private static final Logger LOG = LoggerFactory.getLogger(NodeRejoin.class);
    private static final long RETRY_MILLIS = 2_000;

    private final NodeConfig config;
    private final NodeFolder folder;
    private final RepairProbes probes;

    /** Whether the leader has sent a join point, but its state did not arrive. */
    private boolean hasTransferFailed;

    /** The members in the old log, which is set aside before the node has joined. */
    private List<Member> stored = List.of();

    public NodeRejoin(NodeConfig config) {
        this.config = config;
        this.folder = new NodeFolder(config.dataDirectory());
        this.probes = new RepairProbes(config);
    }

    private StorageProvider storages() {
        return Providers.storages().named(config.storage());
    }

    private boolean isPossible() {
        return config.mode() == DeploymentMode.REPLICATED && storages().survivesProcess();
    }

    /**
     * Runs before a node starts, and fetches a new storage from the leader if the node has lost its
     * data. That is assumed if the node has no log, and its config lists it as a voter, but the
     * cluster has made it a learner. Does nothing for a node that has a log, or that the config
     * lists as a learner.
     */
    public void beforeStart() throws InterruptedException {
        boolean votes =
                config.members().stream()
                        .anyMatch(member -> member.id().equals(config.self()) && member.isVoter());
        if (!isPossible() || !votes || folder.hasLog()) {
            return;
        }
        List<StatusReply> statuses = statuses();
        // Make only one attempt to join, without retries: the node may have lost no data, and can
        // then start without joining. But once a leader has begun to send, another attempt will do.
        boolean hasJoined =
                isLearner(statuses) && (joinOnce(statuses) || (hasTransferFailed && join()));
        if (!hasJoined) {
            // Create the storage for the cluster's first engine. The config may name a later
            // engine, and peers would refuse a storage that was created for that one.
            statuses.stream()
                    .filter(status -> status.getGeneration() > 0)
                    .findFirst()
                    .ifPresent(status -> open(status.getFirstEngine()).close());
        }
    }

    /** Whether the log of a node that has run before is gone, so that it must join again. */
    public boolean isLogGone() {
        return isPossible() && folder.lacksLog();
    }

    /** Whether an error means that the node has lost data, so that {@link #join} may help. */
    public static boolean helpsAfter(ConsensusError error) {
        return error instanceof ConsensusError.Amnesia || error instanceof ConsensusError.Corrupt;
    }

    /**
     * Sets the node's files aside, and creates a new storage from the leader's snapshot. Retries
     * for as long as the node is a learner.
     *
     * @return whether the node can start; false if no member reports it as a learner
     * @throws UncheckedIOException if the files cannot be written
     */
    public boolean join() throws InterruptedException {
        if (!isPossible()) {
            return false;
        }
        try {
            for (List<StatusReply> statuses = statuses();
                    isLearner(statuses);
                    statuses = statuses()) {
                if (tryToJoin(statuses)) {
                    return true;
                }
                Thread.sleep(RETRY_MILLIS);
            }
            return false;
        } finally {
            probes.stop();
        }
    }

    /** Reads the old log only if the config leads to no member. */
    private List<StatusReply> statuses() {
        KvSecurity own = config.clients().asClient();
        List<StatusReply> statuses = CurrentMembers.ask(config, own, stored).statuses();
        if (!statuses.isEmpty() || !stored.isEmpty() || !folder.hasLog()) {
            return statuses;
        }
        try {
            stored = Rebuild.readIntactLog(config).members();
        } catch (ConsensusException e) {
            LOG.debug("node {} cannot read the members from its log", config.self(), e);
            return statuses;
        }
        return CurrentMembers.ask(config, own, stored).statuses();
    }

    private boolean joinOnce(List<StatusReply> statuses) {
        try {
            return tryToJoin(statuses);
        } finally {
            probes.stop();
        }
    }

    private boolean isLearner(List<StatusReply> statuses) {
        return statuses.stream().filter(NodeRejoin::hasLogFormat).anyMatch(this::listsAsLearner);
    }

    private static boolean hasLogFormat(StatusReply status) {
        return Providers.engines()
                .find(status.getEngine())
                .flatMap(EngineProvider::logFormat)
                .isPresent();
    }

    private boolean listsAsLearner(StatusReply status) {
        return member(status, config.self().value()).filter(self -> !self.getVotes()).isPresent();
    }

    private static Optional<MemberStatus> member(StatusReply status, int node) {
        return status.getMembersList().stream().filter(each -> each.getNode() == node).findFirst();
    }

    private boolean tryToJoin(List<StatusReply> statuses) {
        probes.start();
        Optional<MemberStatus> leader =
                statuses.stream()
                        .sorted((one, other) -> Long.compare(other.getEpoch(), one.getEpoch()))
                        .flatMap(status -> member(status, status.getLeader()).stream())
                        .filter(member -> !member.getClientAddress().isEmpty())
                        .findFirst();
        if (leader.isEmpty()) {
            LOG.warn("node {} waits for a leader, to join again", config.self());
            return false;
        }
        try {
            fetch(leader.get(), historyOf(leader.get(), statuses));
            return true;
        } catch (KvFailure e) {
            LOG.warn(
                    "node {} waits for a snapshot of node {}, to join again: {}",
                    config.self(),
                    leader.get().getNode(),
                    e.getMessage());
            return false;
        } catch (IOException e) {
            throw new UncheckedIOException(
                    "node " + config.self() + " cannot join again: " + e.getMessage(), e);
        }
    }

    /** Empty if the node has not answered, or runs a build without histories. */
    private static Optional<String> historyOf(MemberStatus node, List<StatusReply> statuses) {
        return statuses.stream()
                .filter(status -> status.getNode() == node.getNode())
                .map(StatusReply::getHistory)
                .filter(id -> !id.isEmpty())
                .findFirst();
    }

    private void fetch(MemberStatus leader, Optional<String> history) throws IOException {
        KvConnection connection = PeerConnections.open(config, leader.getClientAddress());
        try (StateReceiver receiver = new StateReceiver()) {
            receiver.request(
                    connection,
                    StateRequest.newBuilder().setLearner(config.self().value()).build());
            JoinPoint point = joinPoint(receiver);
            folder.setDefaultAside()
                    .ifPresent(
                            to -> LOG.warn("node {} keeps its old files in {}", config.self(), to));
            write(point, history, receiver);
            LOG.info(
                    "node {} joins again from the snapshot of node {} at position {}",
                    config.self(),
                    leader.getNode(),
                    point.snapshot().position());
        } finally {
            connection.close();
        }
    }

    private static JoinPoint joinPoint(StateReceiver receiver) throws IOException {
        StateReply reply = receiver.next();
        while (StateReply.getDefaultInstance().equals(reply)) {
            reply = receiver.next();
        }
        if (reply == null || reply.getJoinPoint().isEmpty()) {
            throw KvFailure.answer(
                    KvErrorCode.UNAVAILABLE,
                    "its build cannot take a node back: upgrade it",
                    false);
        }
        return JoinPoint.decode(Bytes.wrap(reply.getJoinPoint().toByteArray()));
    }

    private void write(JoinPoint point, Optional<String> history, StateReceiver receiver)
            throws IOException {
        String engine = point.generation().origin();
        try (Storage storage = open(engine)) {
            history.ifPresent(id -> HistoryStore.reserveFor(id, storage));
            point.writeTo(
                    storage,
                    Node.GROUP,
                    Engines.onClassPath(config::engineSettings),
                    receiver::copyTo);
        } catch (IOException | RuntimeException e) {
            hasTransferFailed = true;
            try {
                discard(config.storageContext(engine));
            } catch (IOException | RuntimeException notDiscarded) {
                e.addSuppressed(notDiscarded);
            }
            throw e;
        }
    }

    /**
     * Deletes an incomplete storage. If any of its files stayed, each retry would set them aside
     * like the node's old files.
     */
    private void discard(StorageContext context) throws IOException {
        storages().destroy(context);
        Files.deleteIfExists(context.directory().resolve(DirectoryLock.NAME));
    }

    private Storage open(String engine) {
        return storages().open(config.storageContext(engine));
    }
}
