package io.quorate.runtime.rejoin;

import io.quorate.api.ConsensusError;
import io.quorate.api.ConsensusException;
import io.quorate.api.Member;
import io.quorate.api.Membership;
import io.quorate.api.NodeId;
import io.quorate.api.SnapshotStore;
import io.quorate.api.Storage;
import io.quorate.api.Transport;
import io.quorate.api.internal.FutureFailure;
import io.quorate.runtime.generation.JoinPoint;
import io.quorate.runtime.history.HistoryQuestion;
import io.quorate.runtime.history.HistoryStore;
import io.quorate.runtime.host.BootTokens;
import io.quorate.runtime.peer.Download;
import io.quorate.runtime.peer.NotReceived;
import io.quorate.runtime.peer.PeerCalls;
import io.quorate.runtime.platform.Lanes;
import io.quorate.runtime.rejoin.SourceCalls.Offer;
import io.quorate.runtime.transfer.TransferTimer;
import io.quorate.support.OpenParts;
import io.quorate.support.ReservedGroups;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes a new storage for a replica that has lost data, from a {@link JoinPoint} of the leader. That works only while
 * the group has the replica as a learner, which {@link GroupAdmin#replace} arranges. Each attempt takes a
 * {@link Survey}, gets an offer from the leader, and runs a {@link Download}. It resumes that of an earlier attempt or
 * process, if the leader still has the state.
 *
 * <p>Invariant: the folder does not change until the leader has given a join point. The new storage counts as a
 * replacement only once it is complete.
 *
 * <p>Runs on the loop lane, which it blocks while it writes.
 */
public final class Rejoin implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(Rejoin.class);

    private static final long RETRY_NANOS = Duration.ofSeconds(1).toNanos();

    /** How long a learner outlasts a loss of contact. Nobody answers one that was removed. */
    private static final long PATIENCE_NANOS = Duration.ofMinutes(2).toNanos();

    private final RejoinHost host;
    private final Lanes lanes;
    private final Transport transport;
    private final PeerCalls calls;
    private final HistoryQuestion history;
    private final TransferTimer timer;

    /** The new storage and its download, during an attempt. */
    private final OpenParts attempt = new OpenParts();

    private final CompletableFuture<Boolean> outcome = new CompletableFuture<>();

    private Loss loss;
    private volatile boolean hasCleared;

    /** When an attempt has last ended with this replica as a learner. */
    private OptionalLong learnerNanos = OptionalLong.empty();

    /**
     * The replica's storage and transport must be closed.
     *
     * @param id a new random ID
     * @param lanes closed by {@link #close}; they must not have run a task yet
     */
    public Rejoin(RejoinHost host, Loss loss, UUID id, Lanes lanes) {
        UUID boot = BootTokens.of(id);
        Member self = Membership.initial(host.members()).member(host.self()).orElseThrow();
        this.host = host;
        this.loss = loss;
        this.lanes = lanes;
        this.transport = host.connect(boot);
        this.calls = new PeerCalls(
                new PeerCalls.Route(host.cluster(), host.self(), transport, ReservedGroups.REJOIN),
                lanes,
                boot.getLeastSignificantBits());
        this.history = new HistoryQuestion(host.cluster(), self, boot, transport, loss.history());
        this.timer = Download.newTimer(lanes.nanoTime());
    }

    /**
     * @return true once the new storage is written; false if the replica is not a learner, as far as its peers tell.
     *     Fails with {@link ConsensusError.StorageFailed}
     */
    public CompletionStage<Boolean> start() {
        calls.start();
        transport.start();
        lanes.loop(this::attempt);
        return outcome;
    }

    /** Whether the folder no longer has the storage that this rejoin has found there. */
    public boolean hasCleared() {
        return hasCleared;
    }

    private void attempt() {
        CompletableFuture.allOf()
                .thenCompose(now -> survey())
                .thenCompose(this::follow)
                .whenComplete(this::onAttempted);
    }

    private CompletionStage<Survey.Result> survey() {
        return new Survey(host.members(), transport, calls, lanes, history).start();
    }

    private CompletionStage<Boolean> follow(Survey.Result found) {
        if (!found.standing().isLearner()) {
            boolean mayStillBe = !found.isFinal()
                    && learnerNanos.isPresent()
                    && lanes.nanoTime() - learnerNanos.getAsLong() < PATIENCE_NANOS;
            if (mayStillBe) {
                throw new NotReceived("the leader does not answer");
            }
            return CompletableFuture.completedStage(false);
        }
        return CompletableFuture.completedStage(found.standing().leader())
                .thenApply(leader -> leader.orElseThrow(() -> new NotReceived("no leader is known")))
                .thenCompose(this::fetchFrom)
                .whenComplete((joined, failure) -> learnerNanos = OptionalLong.of(lanes.nanoTime()));
    }

    private CompletionStage<Boolean> fetchFrom(Member leader) {
        transport.updatePeers(List.of(leader));
        return new SourceCalls(leader.id(), history.answer().orElseThrow(), calls, lanes)
                .offer(loss.begun())
                .thenCompose(offer -> download(leader.id(), offer));
    }

    private CompletionStage<Boolean> download(NodeId leader, Offer offer) {
        JoinPoint point = offer.point();
        try {
            Storage storage = storageFor(point);
            SnapshotStore store = point.snapshotsIn(storage, 0);
            Download download = attempt.add(new Download(
                    RejoinMessages.Chunk.at(leader),
                    offer.stream(),
                    store,
                    timer,
                    transport.transfers(),
                    calls,
                    lanes));
            return download.start()
                    .whenComplete((published, failure) -> forgetIfComplete(download))
                    .thenApply(published -> finish(leader, point, storage));
        } catch (IOException e) {
            throw failed(e);
        }
    }

    /** A state that has arrived damaged would do so again. */
    private void forgetIfComplete(Download download) {
        if (download.isComplete()) {
            loss = new Loss(loss.history(), false, Optional.empty());
        }
    }

    private Storage storageFor(JoinPoint point) throws IOException {
        point.requireSupport(host.engines());
        if (!loss.begun().equals(Optional.of(point))) {
            if (loss.hasData() && loss.history().isEmpty()) {
                host.clearUnidentified();
            } else {
                host.clear(loss.hasData());
            }
            hasCleared = true;
            loss = new Loss(history.answer(), false, Optional.of(point));
        }
        Storage storage = attempt.add(host.openStorage(point.generation().origin()));
        HistoryStore.reserveFor(history.answer().orElseThrow(), storage);
        Loss.record(point, storage);
        return storage;
    }

    private boolean finish(NodeId leader, JoinPoint point, Storage storage) {
        try {
            Loss.markPartOfState(storage);
            point.completeIn(storage, 0, host.engines());
        } catch (IOException e) {
            throw failed(e);
        }
        LOG.info(
                "node {} joins again from the snapshot of node {} at position {}",
                host.self(),
                leader,
                point.snapshot().position());
        return true;
    }

    private void onAttempted(@Nullable Boolean hasJoined, @Nullable Throwable failure) {
        if (outcome.isDone()) {
            return;
        }
        try {
            attempt.close();
        } catch (RuntimeException | Error e) {
            outcome.completeExceptionally(e);
            return;
        }
        if (failure == null) {
            outcome.complete(hasJoined);
        } else if (FutureFailure.of(failure) instanceof NotReceived reason) {
            LOG.warn("node {} waits for a snapshot, to join again: {}", host.self(), reason.getMessage());
            lanes.loopAfter(RETRY_NANOS, this::attempt);
        } else {
            outcome.completeExceptionally(failure);
        }
    }

    private ConsensusException failed(IOException cause) {
        return new ConsensusException(
                new ConsensusError.StorageFailed("node " + host.self() + " cannot join again: " + cause), cause);
    }

    /** Frees the address and the folder. Not on the loop lane. */
    @Override
    public void close() {
        outcome.cancel(false);
        OpenParts.closeAll(lanes, calls, attempt, transport);
    }
}
