package io.quorate.runtime.generation;

import io.quorate.api.Bytes;
import io.quorate.api.Channel;
import io.quorate.api.EngineContext;
import io.quorate.api.Envelope;
import io.quorate.api.Member;
import io.quorate.api.NodeId;
import io.quorate.api.SnapshotInfo;
import java.io.IOException;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * What nodes say to each other about generations: whether they could change to another engine, and
 * how a node that has missed a change can join. Used on the lane of the {@link Succession}.
 */
final class GenerationCatchUp {

    private static final Logger LOG = LoggerFactory.getLogger(GenerationCatchUp.class);

    /** A node that knows no leader for so long asks where the others are. */
    private static final long LOST_NANOS = 1_000_000_000L;

    private static final int PIECE_BYTES_MAX = 1 << 20;
    private static final int OVERHEAD_BYTES = 1 << 10;

    private final GenerationFactory factory;
    private final Succession succession;
    private final Preconditions preconditions;
    private final StateLender lender;
    private @Nullable Precheck inquiry;
    private @Nullable StateFetch fetch;
    private volatile String complaint = "";

    /** The version of the membership for which a snapshot was requested last. */
    private volatile long snapshotMembers;

    private long leaderNanos;
    private long askedNanos;

    GenerationCatchUp(GenerationFactory factory, Succession succession, long nowNanos) {
        this.factory = factory;
        this.succession = succession;
        this.preconditions = new Preconditions(factory, succession);
        this.leaderNanos = nowNanos;
        this.askedNanos = nowNanos - LOST_NANOS;
        EngineContext context = factory.context();
        long pending = context.limits().pendingBytesMax() / 64;
        int payload = context.transport().payloadBytesMax() - OVERHEAD_BYTES;
        this.lender =
                new StateLender(
                        (int) Math.max(1, Math.min(PIECE_BYTES_MAX, Math.min(pending, payload))));
    }

    /** What keeps this node from joining the others; empty if nothing does. */
    String complaint() {
        return complaint;
    }

    boolean isFetching() {
        return fetch != null;
    }

    void send(NodeId to, ControlMessage message) {
        EngineContext context = factory.context();
        Bytes payload = message.encode();
        context.transport()
                .send(
                        message instanceof ControlMessage.Chunk ? Channel.BULK : Channel.MESSAGES,
                        new Envelope(
                                context.cluster(),
                                context.group(),
                                GenerationRouter.CONTROL,
                                context.self(),
                                to,
                                message.kind(),
                                payload));
    }

    void receive(Envelope envelope, long nowNanos) {
        NodeId from = envelope.from();
        ControlMessage message;
        try {
            message = ControlMessage.decode(envelope.kind(), envelope.payload());
        } catch (IllegalArgumentException e) {
            LOG.warn("node {} sent an invalid message: {}", from, e.getMessage());
            return;
        }
        if (message instanceof ControlMessage.PrecheckRequest request) {
            send(from, preconditions.respond(request));
        } else if (message instanceof ControlMessage.PrecheckResponse answer) {
            answered(from, answer);
        } else if (message instanceof ControlMessage.GenerationRequest where) {
            tellWhere(from, where);
        } else if (message instanceof ControlMessage.GenerationReport here) {
            found(from, here, nowNanos);
        } else if (message instanceof ControlMessage.Fetch asked) {
            Generation current = succession.chain().current();
            send(from, lender.piece(from, asked, factory.stores().snapshots(current), nowNanos));
        } else if (message instanceof ControlMessage.Chunk piece) {
            take(from, piece, nowNanos);
        }
    }

    // ---- whether all could change ----

    /** Begins to ask all members. */
    void ask(Precheck asking) {
        inquiry = asking;
    }

    /** The inquiry under way. */
    @Nullable Precheck inquiry() {
        return inquiry;
    }

    void endInquiry() {
        inquiry = null;
    }

    private void answered(NodeId from, ControlMessage.PrecheckResponse answer) {
        Precheck current = inquiry;
        if (current == null || answer.id() != current.request.id()) {
            return;
        }
        if (answer.problem().isEmpty()) {
            current.agreed(from);
        } else if (answer.temporary()) {
            current.notYet(from, answer.problem());
        } else {
            inquiry = null;
            current.refuse("node " + from + " " + answer.problem());
        }
    }

    private void put(NodeId to, ControlMessage.PrecheckRequest request) {
        if (to.equals(factory.context().self())) {
            answered(to, preconditions.respond(request));
        } else {
            send(to, request);
        }
    }

    // ---- how a node joins that has missed a change ----

    /** Does what time brings. */
    void act(boolean hasLeader, long nowNanos) {
        Precheck asking = inquiry;
        if (asking != null) {
            asking.askAgain(nowNanos, node -> put(node, asking.request));
        }
        lender.endIdle(nowNanos);
        leaderNanos = hasLeader ? nowNanos : leaderNanos;
        StateFetch current = fetch;
        if (current != null && current.isStuck(nowNanos)) {
            giveUp(current);
        } else if (current != null) {
            current.ask(nowNanos, this::send);
        }
        boolean isBehind = factory.router().newestSeen() > succession.chain().current().number();
        boolean isLost = isBehind || nowNanos - leaderNanos >= LOST_NANOS;
        if (fetch == null && isLost && nowNanos - askedNanos >= LOST_NANOS) {
            askedNanos = nowNanos;
            askWhere();
        }
    }

    private void askWhere() {
        TreeSet<NodeId> others = new TreeSet<>();
        factory.router().known().forEach(member -> others.add(member.id()));
        others.remove(factory.context().self());
        ControlMessage where =
                new ControlMessage.GenerationRequest(succession.active().generation().number());
        others.forEach(node -> send(node, where));
    }

    /** Tells the members that this node no longer needs their old engines. */
    void announce(Generation begun) {
        begun.members().members().stream()
                .map(Member::id)
                .filter(node -> !node.equals(factory.context().self()))
                .forEach(node -> send(node, new ControlMessage.GenerationReport(begun, null)));
    }

    private void tellWhere(NodeId to, ControlMessage.GenerationRequest asked) {
        Generation current = succession.chain().current();
        if (current.number() > asked.generation()) {
            // The old engine's log, while it is there, is the cheaper way to catch up.
            boolean lends = succession.chain().earlier().isEmpty() && namesPresentMembers();
            SnapshotInfo snapshot =
                    lends && factory.stores().snapshotOf(current).isPresent()
                            ? factory.stores().snapshots(current).transferable().orElse(null)
                            : null;
            send(to, new ControlMessage.GenerationReport(current, snapshot));
        }
    }

    /** A node that joins finds its peers in the snapshot, so other members need a new one. */
    private boolean namesPresentMembers() {
        RunningGeneration running = succession.active();
        long version = running.status().membership().version();
        if (version == running.generation().versions() + running.generation().members().version()
                || version == snapshotMembers) {
            return true;
        }
        running.engine().snapshot().whenComplete((position, failure) -> snapshotMembers = version);
        return false;
    }

    private void found(NodeId from, ControlMessage.GenerationReport here, long nowNanos) {
        Generation later = here.generation();
        SnapshotInfo snapshot = here.snapshot();
        succession.reached(from, later.number());
        if (!isAhead(later) || snapshot == null || fetch != null) {
            return;
        }
        if (factory.engines().find(later.engine()).isEmpty()) {
            complaint =
                    "the others are in "
                            + later
                            + ", and this node does not have that engine; add its jar to the class"
                            + " path";
            return;
        }
        complaint = "";
        if (factory.stores()
                .snapshotOf(later)
                .filter(own -> own.position() >= snapshot.position())
                .isPresent()) {
            // It was received before a crash.
            succession.join(later);
            return;
        }
        try {
            fetch =
                    new StateFetch(
                            from, later, snapshot, factory.stores().snapshots(later), nowNanos);
            completeOrAsk(fetch, nowNanos);
        } catch (IOException e) {
            LOG.warn("the state of {} cannot be received: {}", later, e.getMessage());
        }
    }

    private void take(NodeId from, ControlMessage.Chunk piece, long nowNanos) {
        StateFetch current = fetch;
        if (current == null) {
            return;
        }
        if (!isAhead(current.generation)) {
            giveUp(current);
            return;
        }
        try {
            if (current.take(from, piece, nowNanos)) {
                completeOrAsk(current, nowNanos);
            } else if (current.isOver(from, piece)) {
                giveUp(current);
            }
        } catch (IOException e) {
            LOG.warn("the state of {} cannot be received: {}", current.generation, e.getMessage());
            giveUp(current);
        }
    }

    private void completeOrAsk(StateFetch current, long nowNanos) throws IOException {
        if (!current.isComplete()) {
            current.ask(nowNanos, this::send);
            return;
        }
        fetch = null;
        current.publish();
        succession.join(current.generation);
    }

    /** Whether this node neither takes part in a generation nor is about to. */
    private boolean isAhead(Generation later) {
        return later.number() > succession.active().generation().number()
                && later.number() >= succession.chain().current().number()
                && !succession.isBeginning();
    }

    private void giveUp(StateFetch given) {
        fetch = null;
        given.close();
    }

    /** After the lanes ended. */
    void close() {
        lender.close();
        if (fetch != null) {
            fetch.close();
        }
    }
}
