package io.quorate.server.legacy;

import io.quorate.api.ConsensusError;
import io.quorate.api.ConsensusException;
import io.quorate.api.Member;
import io.quorate.api.ReservedGroups;
import io.quorate.api.Storage;
import io.quorate.kv.protocol.KvConnection;
import io.quorate.kv.protocol.KvFailure;
import io.quorate.kv.protocol.KvMethod;
import io.quorate.kv.protocol.KvSecurity;
import io.quorate.kv.v1.MemberStatus;
import io.quorate.kv.v1.StatusReply;
import io.quorate.kv.v1.StatusRequest;
import io.quorate.runtime.generation.JoinPoint;
import io.quorate.runtime.history.HistoryStore;
import io.quorate.runtime.rejoin.Loss;
import io.quorate.runtime.rejoin.RejoinHost;
import io.quorate.server.config.NodeConfig;
import io.quorate.server.digest.Rebuild;
import io.quorate.server.peer.PeerConnections;
import java.io.IOException;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Fetches a state for a stopped node from the client ports of its peers. */
public final class OldPeers {

    private static final Logger LOG = LoggerFactory.getLogger(OldPeers.class);
    private static final long RETRY_MILLIS = 2_000;
    private static final long STATUS_NANOS = TimeUnit.SECONDS.toNanos(5);

    private final NodeConfig config;
    private final Optional<String> history;
    private final List<Member> members;
    private final KvSecurity own;

    /**
     * @param history the ID of the node's history; peers of another one refuse its calls. Empty for
     *     the rebuild of a log from before 0.4.0
     * @param members those to ask; they name the leader
     */
    public OldPeers(NodeConfig config, Optional<String> history, List<Member> members) {
        this.config = config;
        this.history = history;
        this.members =
                members.stream()
                        .filter(each ->
                                !each.id().equals(config.self()) && !each.clientAddress().isEmpty())
                        .toList();
        this.own = config.clients().asClient().withHistory(history);
    }

    /**
     * Gives a rebuild the state of the first member that has one to give.
     *
     * @return its position; empty if none has
     */
    public OptionalLong fetchState(Rebuild rebuild, Consumer<String> problems) throws IOException {
        for (Member member : members) {
            try (StateReceiver receiver = request(member.clientAddress(), 0)) {
                return OptionalLong.of(rebuild.begin(receiver::copyTo));
            } catch (KvFailure e) {
                problems.accept(
                        "node %s at %s: %s"
                                .formatted(member.id(), member.clientAddress(), e.getMessage()));
            }
        }
        return OptionalLong.empty();
    }

    /**
     * As {@link RejoinHost#rejoinThroughOldPeers}. Retries for as long as the node is a learner.
     */
    public boolean rejoin(RejoinHost folder, boolean hasData) {
        try {
            while (true) {
                Optional<StatusReply> status = newestStatus().filter(this::listsAsLearner);
                if (status.isEmpty()) {
                    return false;
                }
                if (tryToRejoin(leaderIn(status.get()), folder, hasData)) {
                    return true;
                }
                Thread.sleep(RETRY_MILLIS);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new ConsensusException(new ConsensusError.Closed(), e);
        } catch (IOException e) {
            throw new ConsensusException(
                    new ConsensusError.StorageFailed(
                            "node " + config.self() + " cannot join again: " + e),
                    e);
        }
    }

    /** The status of the member that has committed most. */
    private Optional<StatusReply> newestStatus() {
        return members.stream()
                .flatMap(member -> statusOf(member).stream())
                .max(Comparator.comparingLong(StatusReply::getDecided));
    }

    private Optional<StatusReply> statusOf(Member member) {
        KvConnection connection = PeerConnections.open(own, member.clientAddress());
        try {
            return Optional.of(
                            connection
                                    .call(
                                            KvMethod.STATUS,
                                            StatusRequest.getDefaultInstance(),
                                            STATUS_NANOS)
                                    .join())
                    .filter(status -> status.getCluster().equals(config.cluster().name()));
        } catch (CompletionException e) {
            LOG.warn(
                    "node {} did not report its status: {}",
                    member.id(),
                    KvFailure.of(e).getMessage());
            return Optional.empty();
        } finally {
            connection.close();
        }
    }

    private boolean listsAsLearner(StatusReply status) {
        return member(status, config.self().value()).filter(self -> !self.getVotes()).isPresent();
    }

    private static Optional<MemberStatus> member(StatusReply status, int node) {
        return status.getMembersList().stream().filter(each -> each.getNode() == node).findFirst();
    }

    private static Optional<String> leaderIn(StatusReply status) {
        return member(status, status.getLeader())
                .map(MemberStatus::getClientAddress)
                .filter(address -> !address.isEmpty());
    }

    private boolean tryToRejoin(Optional<String> leader, RejoinHost folder, boolean hasData)
            throws IOException {
        if (leader.isEmpty()) {
            LOG.warn("node {} waits for a leader, to join again", config.self());
            return false;
        }
        try (StateReceiver receiver = request(leader.get(), config.self().value())) {
            JoinPoint point = receiver.joinPoint();
            folder.clear(hasData);
            write(point, receiver, folder);
            LOG.info(
                    "node {} joins again from the snapshot at position {}, from the client port {}",
                    config.self(),
                    point.snapshot().position(),
                    leader.get());
            return true;
        } catch (KvFailure e) {
            LOG.warn(
                    "node {} waits for a snapshot from {}, to join again: {}",
                    config.self(),
                    leader.get(),
                    e.getMessage());
            return false;
        }
    }

    private void write(JoinPoint point, StateReceiver state, RejoinHost folder) throws IOException {
        try (Storage storage = folder.openStorage(point.generation().origin())) {
            HistoryStore.reserveFor(history.orElseThrow(), storage);
            point.writeTo(
                    storage,
                    ReservedGroups.SERVER_STATE,
                    folder.engines(),
                    out -> {
                        state.copyTo(out);
                        // Not earlier: with this mark, a start fails instead of waiting for its
                        // peers.
                        Loss.markPartOfState(storage);
                    });
        } catch (KvFailure e) {
            // Or the next attempt would set this storage aside like the old one.
            folder.clear(false);
            throw e;
        }
    }

    private StateReceiver request(String address, int learner) {
        return new StateReceiver(PeerConnections.open(own, address), learner);
    }
}
