package io.quorate.runtime.rejoin;

import io.quorate.api.Bytes;
import io.quorate.api.ConsensusError;
import io.quorate.api.ConsensusException;
import io.quorate.api.GroupAdmin;
import io.quorate.api.Member;
import io.quorate.api.NodeId;
import io.quorate.api.PeerLink;
import io.quorate.api.ReplicaRuntime.ReplicaPlan;
import io.quorate.api.ReservedGroups;
import io.quorate.api.SnapshotInfo;
import io.quorate.api.Storage;
import io.quorate.api.StorageContext;
import io.quorate.api.Transport;
import io.quorate.runtime.generation.Engines;
import io.quorate.runtime.generation.JoinPoint;
import io.quorate.runtime.history.HistoryStore;
import io.quorate.runtime.host.BootTokens;
import io.quorate.runtime.host.Lanes;
import io.quorate.runtime.peer.PeerCalls;
import io.quorate.runtime.rejoin.RejoinMessages.Chunk;
import io.quorate.runtime.rejoin.RejoinMessages.Standing;
import io.quorate.runtime.support.Fields;
import java.io.IOException;
import java.io.OutputStream;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.zip.CRC32C;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes a new storage for a replica that has lost its data, from a {@link JoinPoint} of the
 * leader. That works only while the group has the replica as a learner, which {@link
 * GroupAdmin#replace} arranges. The replica's engine and transport must be closed, and its storage
 * must hold nothing.
 */
public final class Rejoin {

    private static final Logger LOG = LoggerFactory.getLogger(Rejoin.class);

    private static final Duration ANSWER_TIMEOUT = Duration.ofSeconds(10);

    private static final Duration CHUNK_TIMEOUT = Duration.ofMinutes(1);

    /** The leader writes a snapshot before it answers. */
    private static final Duration SNAPSHOT_TIMEOUT = Duration.ofMinutes(10);

    private static final Duration RETRY_PAUSE = Duration.ofSeconds(1);
    private static final Duration POLL_PAUSE = Duration.ofMillis(20);

    private final ReplicaPlan plan;
    private final StorageContext context;
    private final Engines engines;
    private final String history;
    private final Transport transport;
    private final PeerCalls calls;

    private Rejoin(
            ReplicaPlan plan,
            Engines engines,
            String history,
            Transport transport,
            PeerCalls calls) {
        this.plan = plan;
        this.context = plan.storageContext();
        this.engines = engines;
        this.history = history;
        this.transport = transport;
        this.calls = calls;
    }

    /**
     * Blocks until the new storage is written, or no peer has this replica as a learner.
     *
     * @param history the ID of the history in which the replica has lost its data
     * @throws ConsensusException with {@link ConsensusError.StorageFailed}, or with {@link
     *     ConsensusError.Closed} if the thread is interrupted
     */
    public static void attempt(ReplicaPlan plan, Engines engines, String history) {
        StorageContext context = plan.storageContext();
        UUID boot = BootTokens.of(UUID.randomUUID());
        try (Transport transport = plan.transports().apply(boot, context.engine());
                Lanes lanes = Lanes.withThreads("rejoin-" + context.node());
                PeerCalls calls =
                        new PeerCalls(
                                new PeerCalls.Route(
                                        context.cluster(),
                                        context.node(),
                                        transport,
                                        ReservedGroups.REJOIN),
                                lanes,
                                boot.getLeastSignificantBits())) {
            calls.start();
            transport.start();
            new Rejoin(plan, engines, history, transport, calls).run();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new ConsensusException(new ConsensusError.Closed(), e);
        } catch (IOException e) {
            throw new ConsensusException(
                    new ConsensusError.StorageFailed(
                            "node " + context.node() + " cannot join again: " + e),
                    e);
        }
    }

    private void run() throws IOException, InterruptedException {
        for (Standing standing = survey(); standing.isLearner(); standing = survey()) {
            try {
                fetch(standing.leader().orElseThrow(() -> new NotReceived("no leader is known")));
                return;
            } catch (NotReceived e) {
                LOG.warn(
                        "node {} waits for a snapshot, to join again: {}",
                        context.node(),
                        e.getMessage());
                Thread.sleep(RETRY_PAUSE.toMillis());
            }
        }
    }

    /** Asks the listed peers that are up. The leader's answer counts, or else the most hopeful. */
    private Standing survey() throws InterruptedException {
        transport.updatePeers(plan.members().members());
        Map<NodeId, Standing> answers = new ConcurrentHashMap<>();
        Set<NodeId> asked = ConcurrentHashMap.newKeySet();
        for (PeerLink link : transport.links()) {
            asked.add(link.peer());
            calls.call(link.peer(), RejoinMessages.STANDING, Bytes.utf8(history), ANSWER_TIMEOUT)
                    .thenAccept(answer -> answers.put(link.peer(), Standing.decode(answer)))
                    .whenComplete((done, failure) -> asked.remove(link.peer()));
        }
        while (ofLeader(answers).isEmpty() && isAnyUp(asked)) {
            Thread.sleep(POLL_PAUSE.toMillis());
        }
        return ofLeader(answers)
                .or(
                        () ->
                                answers.values().stream()
                                        .filter(Standing::isLearner)
                                        .max(
                                                Comparator.comparing(
                                                        answer -> answer.leader().isPresent())))
                .orElse(new Standing(false, Optional.empty()));
    }

    private static Optional<Standing> ofLeader(Map<NodeId, Standing> answers) {
        return answers.entrySet().stream()
                .filter(
                        each ->
                                each.getValue()
                                        .leader()
                                        .map(Member::id)
                                        .equals(Optional.of(each.getKey())))
                .map(Map.Entry::getValue)
                .findFirst();
    }

    private boolean isAnyUp(Set<NodeId> peers) {
        return transport.links().stream()
                .anyMatch(
                        link ->
                                peers.contains(link.peer())
                                        && (link.connected() || link.problem().isEmpty()));
    }

    private void fetch(Member leader) throws IOException, InterruptedException {
        transport.updatePeers(List.of(leader));
        JoinPoint point = awaitJoinPoint(leader);
        SnapshotInfo offered = awaitOffer(leader, point.snapshot().position());
        plan.storage().destroy(context);
        try (Storage storage = plan.storage().open(context)) {
            HistoryStore.reserveFor(history, storage);
            point.writeTo(storage, 0, engines, out -> copy(leader, offered, out));
        }
        LOG.info(
                "node {} joins again from the snapshot of node {} at position {}",
                context.node(),
                leader.id(),
                offered.position());
    }

    /** Waits only as long as the leader answers other calls, since it may have stopped. */
    private JoinPoint awaitJoinPoint(Member leader) throws NotReceived, InterruptedException {
        CompletableFuture<Bytes> answer =
                calls.call(
                        leader.id(),
                        RejoinMessages.JOIN_POINT,
                        Bytes.utf8(history),
                        SNAPSHOT_TIMEOUT);
        CountDownLatch answered = new CountDownLatch(1);
        answer.whenComplete((bytes, failure) -> answered.countDown());
        try {
            while (!answered.await(RETRY_PAUSE.toMillis(), TimeUnit.MILLISECONDS)) {
                call(leader, RejoinMessages.STANDING, Bytes.utf8(history), ANSWER_TIMEOUT);
            }
            return JoinPoint.decode(await(leader, answer));
        } finally {
            answer.cancel(false);
        }
    }

    private SnapshotInfo awaitOffer(Member leader, long position)
            throws IOException, InterruptedException {
        while (true) {
            Bytes answer =
                    call(
                            leader,
                            RejoinMessages.OFFER,
                            new Chunk(position, 0).encode(),
                            ANSWER_TIMEOUT);
            Optional<SnapshotInfo> offered = Fields.read(answer, Fields::snapshot);
            if (offered.isPresent()) {
                return offered.get();
            }
            Thread.sleep(RETRY_PAUSE.toMillis());
        }
    }

    private void copy(Member leader, SnapshotInfo snapshot, OutputStream out) throws IOException {
        CRC32C crc = new CRC32C();
        for (long offset = 0; offset < snapshot.size(); ) {
            Bytes chunk =
                    call(
                            leader,
                            RejoinMessages.CHUNK,
                            new Chunk(snapshot.position(), offset).encode(),
                            CHUNK_TIMEOUT);
            if (chunk.isEmpty()) {
                throw new NotReceived("node " + leader.id() + " no longer has its snapshot");
            }
            crc.update(chunk.asByteBuffer());
            chunk.writeTo(out);
            offset += chunk.size();
        }
        if ((int) crc.getValue() != snapshot.crc32c()) {
            throw new NotReceived("the snapshot of node " + leader.id() + " is damaged");
        }
    }

    private Bytes call(Member leader, String topic, Bytes request, Duration timeout)
            throws NotReceived {
        return await(leader, calls.call(leader.id(), topic, request, timeout));
    }

    private static Bytes await(Member leader, CompletableFuture<Bytes> answer) throws NotReceived {
        try {
            return answer.get();
        } catch (ExecutionException e) {
            throw new NotReceived("node " + leader.id() + ": " + PeerCalls.errorOf(e).message(), e);
        } catch (InterruptedException e) {
            // The pause before the next attempt ends the rejoin.
            Thread.currentThread().interrupt();
            throw new NotReceived("it was interrupted", e);
        }
    }

    /** The leader has not delivered; another attempt may succeed. */
    private static final class NotReceived extends IOException {
        private static final long serialVersionUID = 1;

        NotReceived(String reason) {
            super(reason);
        }

        NotReceived(String reason, Exception cause) {
            super(reason, cause);
        }
    }
}
