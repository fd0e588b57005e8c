package io.quorate.runtime.rejoin;

import io.quorate.api.Bytes;
import io.quorate.api.ConsensusError;
import io.quorate.api.ConsensusException;
import io.quorate.api.EngineContext;
import io.quorate.api.EngineStatus;
import io.quorate.api.NodeId;
import io.quorate.api.ReadMode;
import io.quorate.api.ReadResult;
import io.quorate.api.SnapshotInfo;
import io.quorate.api.SnapshotStore;
import io.quorate.api.Storage;
import io.quorate.api.Transport;
import io.quorate.runtime.generation.Generation;
import io.quorate.runtime.generation.JoinPoint;
import io.quorate.runtime.generation.SwitchableEngine;
import io.quorate.runtime.host.Incarnations;
import io.quorate.runtime.peer.PeerCalls;
import io.quorate.runtime.platform.Lanes;
import io.quorate.runtime.rejoin.RejoinMessages.Chunk;
import io.quorate.runtime.rejoin.RejoinMessages.Standing;
import io.quorate.runtime.rejoin.RejoinMessages.State;
import io.quorate.runtime.support.Fields;
import io.quorate.runtime.transfer.SnapshotSource;
import io.quorate.support.OpenParts;
import io.quorate.support.ReservedGroups;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Answers the {@link Rejoin} of a peer. That peer has no history, so its messages pass the gate unchecked: only a
 * learner gets a state, and only if it has lost its data in this history. If it {@linkplain #serveRebuilds serves
 * rebuilds}, any member that names this history gets a snapshot too, but no join point.
 */
public final class JoinPointSource implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(JoinPointSource.class);

    private static final int CHUNK_BYTES_MAX = 1 << 20;
    private static final long IDLE_CHECK_NANOS = TimeUnit.SECONDS.toNanos(10);

    private final SwitchableEngine engine;
    private final Function<NodeId, CompletionStage<JoinPoint>> points;
    private final Predicate<String> isOwnHistory;
    private final Lanes lanes;
    private final PeerCalls calls;
    private final SnapshotSource snapshots;
    private final Storage storage;
    private final int group;

    /** @param admission empty for the state of a rebuild */
    private record Given(Generation generation, long position, Optional<Admission> admission) {}

    /**
     * What must not change while a learner may still begin at its join point. Otherwise it may have run from there
     * already, and ask again from an older copy of its folder.
     *
     * @param log the log in whose boot handshake this node has last met the learner's {@code incarnation}
     */
    private record Admission(long epoch, long membersVersion, int log, Optional<UUID> incarnation) {}

    /** The one snapshot that each peer may read. */
    private final Map<NodeId, Given> given = new ConcurrentHashMap<>();

    private volatile Supplier<Optional<String>> doubt = Optional::empty;

    /**
     * @param points takes a join point for a learner
     * @param isOwnHistory whether an ID names the history of this replica
     * @param lanes its loop lane reads the disk; closed by {@link #close}
     */
    public JoinPointSource(
            EngineContext context,
            SwitchableEngine engine,
            Function<NodeId, CompletionStage<JoinPoint>> points,
            Predicate<String> isOwnHistory,
            Lanes lanes) {
        Transport transport = context.transport();
        this.storage = context.storage();
        this.group = context.group();
        this.engine = engine;
        this.points = points;
        this.isOwnHistory = isOwnHistory;
        this.lanes = lanes;
        this.calls = new PeerCalls(
                new PeerCalls.Route(context.cluster(), context.self(), transport, ReservedGroups.REJOIN),
                lanes,
                context.seed());
        this.snapshots = new SnapshotSource(
                Math.min(CHUNK_BYTES_MAX, transport.payloadBytesMax() / 2),
                transport.transfers(),
                lanes::nanoTime,
                lanes::loopAfter);
    }

    public void start() {
        calls.serve(
                RejoinMessages.STANDING,
                (from, history) ->
                        CompletableFuture.completedStage(standing(from, history).encode()));
        calls.serve(RejoinMessages.JOIN_POINT, this::joinPoint);
        calls.serve(RejoinMessages.OFFER, (from, chunk) -> offer(from, Chunk.decode(chunk)));
        calls.serveInOrder(RejoinMessages.CHUNK, (from, chunk) -> read(from, Chunk.decode(chunk)));
        calls.start();
    }

    /**
     * Answers each {@link StateCopy} from now on.
     *
     * @param doubtOfState why this replica's snapshot may be wrong; no peer gets it meanwhile
     */
    public void serveRebuilds(Supplier<Optional<String>> doubtOfState) {
        doubt = doubtOfState;
        calls.serve(RejoinMessages.STATE, (from, request) -> state(from, State.decode(request)));
    }

    private CompletionStage<Bytes> state(NodeId node, State request) {
        requireOwn(request.history());
        requireNoDoubt();
        if (!engine.status().membership().contains(node)) {
            throw invalid("node " + node + " is not a member");
        }
        // Giving the same snapshot again lets a download resume.
        boolean isRecent =
                stored().filter(own -> own.position() >= request.position()).isPresent();
        CompletionStage<?> taken = isRecent ? CompletableFuture.allOf() : engine.snapshot();
        return taken.thenApply(any -> {
            Given snapshot = stored().orElseThrow(() -> invalid("it could not take a snapshot yet"));
            LOG.info("node {} gets the snapshot at position {} to be rebuilt", node, snapshot.position());
            given.put(node, snapshot);
            return Fields.write(out -> out.writeLong(snapshot.position()));
        });
    }

    private Optional<Given> stored() {
        return engine.generation().flatMap(serving -> {
            SnapshotStore store = engine.snapshots(serving);
            return store.current()
                    .filter(info -> info.position() > serving.start() && !store.isDamaged())
                    .map(info -> new Given(serving, info.position(), Optional.empty()));
        });
    }

    private void requireNoDoubt() {
        Optional<String> objection = doubt.get();
        if (objection.isPresent()) {
            throw invalid(objection.get());
        }
    }

    private void requireOwn(String history) {
        if (!isOwnHistory.test(history)) {
            throw invalid("it does not belong to the history " + history);
        }
    }

    private Standing standing(NodeId node, Bytes history) {
        requireOwn(history.toUtf8());
        EngineStatus status = engine.status();
        return new Standing(
                status.membership().learners().contains(node), status.leader().flatMap(status.membership()::member));
    }

    private CompletionStage<Bytes> joinPoint(NodeId node, Bytes history) {
        if (!standing(node, history).isLearner()) {
            throw invalid("node " + node + " is not a learner");
        }
        return points.apply(node)
                .thenApplyAsync(
                        point -> {
                            LOG.info(
                                    "node {} gets the snapshot at position {} to join again",
                                    node,
                                    point.snapshot().position());
                            Admission admission = admissionOf(node, point.logOf(group));
                            given.put(
                                    node,
                                    new Given(
                                            point.generation(), point.snapshot().position(), Optional.of(admission)));
                            return point.encode();
                        },
                        lanes::loop);
    }

    private Admission admissionOf(NodeId node, int log) {
        EngineStatus status = engine.status();
        UUID incarnation = Incarnations.known(storage.note(log)).peers().get(node);
        return new Admission(status.epoch(), status.membership().version(), log, Optional.ofNullable(incarnation));
    }

    private CompletionStage<Bytes> offer(NodeId node, Chunk request) {
        Given snapshot = givenTo(node, request);
        Bytes offer = hold(node, snapshot);
        return snapshot.admission()
                .map(admission -> confirm(node, admission))
                .orElseGet(CompletableFuture::allOf)
                .thenApply(confirmed -> offer);
    }

    /** Reads first, since a deposed leader would not know of a change. */
    private CompletionStage<Void> confirm(NodeId node, Admission admission) {
        return engine.read(ReadMode.LINEARIZABLE)
                .thenAcceptAsync(
                        read -> {
                            if (read instanceof ReadResult.Refused refused) {
                                throw refused.error().asException();
                            }
                            if (!admission.equals(admissionOf(node, admission.log()))) {
                                throw invalid("the join point of node " + node + " is outdated");
                            }
                        },
                        lanes::loop);
    }

    /** The snapshot that a request is for, if it may still be sent. */
    private Given givenTo(NodeId node, Chunk request) {
        requireNoDoubt();
        return Optional.ofNullable(given.get(node))
                .filter(snapshot -> snapshot.position() == request.position())
                .orElseThrow(() -> invalid("it has given node " + node + " no such snapshot"));
    }

    /**
     * Offers nothing while a checkpoint is being exported. An offered snapshot is held, or a busy leader would replace
     * it before each download had begun or resumed.
     */
    private Bytes hold(NodeId node, Given snapshot) {
        Generation generation = snapshot.generation();
        SnapshotStore store = engine.snapshots(generation);
        watchIdle();
        Optional<SnapshotInfo> held = snapshots.holdFor(node, generation.number(), store, snapshot.position());
        boolean isCurrent = store.current()
                .filter(info -> info.position() == snapshot.position())
                .isPresent();
        if (isCurrent ? store.isDamaged() : held.isEmpty()) {
            throw invalid("it no longer has that snapshot");
        }
        return Fields.write(out -> Fields.snapshot(out, held));
    }

    private CompletionStage<Bytes> read(NodeId node, Chunk request) {
        Generation generation = givenTo(node, request).generation();
        watchIdle();
        CompletableFuture<Bytes> chunk = new CompletableFuture<>();
        snapshots.serve(
                node,
                generation.number(),
                engine.snapshots(generation),
                request,
                (offset, bytes) -> chunk.complete(bytes));
        return chunk;
    }

    private void watchIdle() {
        if (snapshots.isIdle()) {
            lanes.loopAfter(IDLE_CHECK_NANOS, this::closeIdle);
        }
    }

    private void closeIdle() {
        snapshots.closeIdle(lanes.nanoTime());
        if (!snapshots.isIdle()) {
            lanes.loopAfter(IDLE_CHECK_NANOS, this::closeIdle);
        }
    }

    private static ConsensusException invalid(String problem) {
        return new ConsensusError.Invalid(problem).asException();
    }

    @Override
    public void close() {
        OpenParts.closeAll(calls, lanes, snapshots::close);
    }
}
