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
final class Exchange {

    private static final Logger LOG = LoggerFactory.getLogger(Exchange.class);

    /** A node that knows no leader for so long asks where the others are. */
    private static final long LOST_NANOS = 1_000_000_000L;

    private static final int PIECE_BYTES_MAX = 1 << 20;
    private static final int OVERHEAD_BYTES = 1 << 10;

    private final Site site;
    private final Succession succession;
    private final Preconditions preconditions;
    private final StateLender lender;
    private @Nullable Inquiry inquiry;
    private @Nullable StateFetch fetch;
    private volatile String complaint = "";

    /** The version of the membership for which a snapshot was requested last. */
    private volatile long snapshotMembers;

    private long leaderNanos;
    private long askedNanos;

    Exchange(Site site, Succession succession, long nowNanos) {
        this.site = site;
        this.succession = succession;
        this.preconditions = new Preconditions(site, succession);
        this.leaderNanos = nowNanos;
        this.askedNanos = nowNanos - LOST_NANOS;
        EngineContext context = site.context();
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

    void send(NodeId to, Control message) {
        EngineContext context = site.context();
        Bytes payload = message.encode();
        context.transport()
                .send(
                        message instanceof Control.Piece ? Channel.BULK : Channel.MESSAGES,
                        new Envelope(
                                context.cluster(),
                                context.group(),
                                Router.CONTROL,
                                context.self(),
                                to,
                                message.kind(),
                                payload));
    }

    void receive(Envelope envelope, long nowNanos) {
        NodeId from = envelope.from();
        Control message;
        try {
            message = Control.decode(envelope.kind(), envelope.payload());
        } catch (IllegalArgumentException e) {
            LOG.warn("node {} sent an invalid message: {}", from, e.getMessage());
            return;
        }
        if (message instanceof Control.Question question) {
            send(from, preconditions.answer(question));
        } else if (message instanceof Control.Answer answer) {
            answered(from, answer);
        } else if (message instanceof Control.Where where) {
            tellWhere(from, where);
        } else if (message instanceof Control.Here here) {
            found(from, here, nowNanos);
        } else if (message instanceof Control.Fetch asked) {
            Generation present = succession.chain().present();
            send(from, lender.piece(from, asked, site.places().snapshots(present), nowNanos));
        } else if (message instanceof Control.Piece piece) {
            take(from, piece, nowNanos);
        }
    }

    // ---- whether all could change ----

    /** Begins to ask all members. */
    void ask(Inquiry asking) {
        inquiry = asking;
    }

    /** The inquiry under way. */
    @Nullable Inquiry inquiry() {
        return inquiry;
    }

    void endInquiry() {
        inquiry = null;
    }

    private void answered(NodeId from, Control.Answer answer) {
        Inquiry present = inquiry;
        if (present == null || answer.id() != present.question.id()) {
            return;
        }
        if (answer.problem().isEmpty()) {
            present.agreed(from);
        } else if (answer.temporary()) {
            present.notYet(from, answer.problem());
        } else {
            inquiry = null;
            present.refuse("node " + from + " " + answer.problem());
        }
    }

    private void put(NodeId to, Control.Question question) {
        if (to.equals(site.context().self())) {
            answered(to, preconditions.answer(question));
        } else {
            send(to, question);
        }
    }

    // ---- how a node joins that has missed a change ----

    /** Does what time brings. */
    void act(boolean hasLeader, long nowNanos) {
        Inquiry asking = inquiry;
        if (asking != null) {
            asking.askAgain(nowNanos, node -> put(node, asking.question));
        }
        lender.endIdle(nowNanos);
        leaderNanos = hasLeader ? nowNanos : leaderNanos;
        StateFetch present = fetch;
        if (present != null && present.isStuck(nowNanos)) {
            giveUp(present);
        } else if (present != null) {
            present.ask(nowNanos, this::send);
        }
        boolean isBehind = site.router().heardOf() > succession.chain().present().number();
        boolean isLost = isBehind || nowNanos - leaderNanos >= LOST_NANOS;
        if (fetch == null && isLost && nowNanos - askedNanos >= LOST_NANOS) {
            askedNanos = nowNanos;
            askWhere();
        }
    }

    private void askWhere() {
        TreeSet<NodeId> others = new TreeSet<>();
        site.router().known().forEach(member -> others.add(member.id()));
        others.remove(site.context().self());
        Control where = new Control.Where(succession.active().generation().number());
        others.forEach(node -> send(node, where));
    }

    /** Tells the members that this node no longer needs their old engines. */
    void announce(Generation begun) {
        begun.members().members().stream()
                .map(Member::id)
                .filter(node -> !node.equals(site.context().self()))
                .forEach(node -> send(node, new Control.Here(begun, null)));
    }

    private void tellWhere(NodeId to, Control.Where asked) {
        Generation present = succession.chain().present();
        if (present.number() > asked.generation()) {
            // The old engine's log, while it is there, is the cheaper way to catch up.
            boolean lends = succession.chain().formers().isEmpty() && namesPresentMembers();
            SnapshotInfo snapshot =
                    lends && site.places().snapshotOf(present).isPresent()
                            ? site.places().snapshots(present).transferable().orElse(null)
                            : null;
            send(to, new Control.Here(present, snapshot));
        }
    }

    /** A node that joins finds its peers in the snapshot, so other members need a new one. */
    private boolean namesPresentMembers() {
        Stage stage = succession.active();
        long version = stage.status().membership().version();
        if (version == stage.generation().versions() + stage.generation().members().version()
                || version == snapshotMembers) {
            return true;
        }
        stage.engine().snapshot().whenComplete((position, failure) -> snapshotMembers = version);
        return false;
    }

    private void found(NodeId from, Control.Here here, long nowNanos) {
        Generation later = here.generation();
        SnapshotInfo snapshot = here.snapshot();
        succession.reached(from, later.number());
        if (!isAhead(later) || snapshot == null || fetch != null) {
            return;
        }
        if (site.engines().find(later.engine()).isEmpty()) {
            complaint =
                    "the others are in "
                            + later
                            + ", and this node does not have that engine; add its jar to the class"
                            + " path";
            return;
        }
        complaint = "";
        if (site.places()
                .snapshotOf(later)
                .filter(own -> own.position() >= snapshot.position())
                .isPresent()) {
            // It was received before a crash.
            succession.join(later);
            return;
        }
        try {
            fetch = new StateFetch(from, later, snapshot, site.places().snapshots(later), nowNanos);
            completeOrAsk(fetch, nowNanos);
        } catch (IOException e) {
            LOG.warn("the state of {} cannot be received: {}", later, e.getMessage());
        }
    }

    private void take(NodeId from, Control.Piece piece, long nowNanos) {
        StateFetch present = fetch;
        if (present == null) {
            return;
        }
        if (!isAhead(present.generation)) {
            giveUp(present);
            return;
        }
        try {
            if (present.take(from, piece, nowNanos)) {
                completeOrAsk(present, nowNanos);
            } else if (present.isOver(from, piece)) {
                giveUp(present);
            }
        } catch (IOException e) {
            LOG.warn("the state of {} cannot be received: {}", present.generation, e.getMessage());
            giveUp(present);
        }
    }

    private void completeOrAsk(StateFetch present, long nowNanos) throws IOException {
        if (!present.isComplete()) {
            present.ask(nowNanos, this::send);
            return;
        }
        fetch = null;
        present.publish();
        succession.join(present.generation);
    }

    /** Whether this node neither takes part in a generation nor is about to. */
    private boolean isAhead(Generation later) {
        return later.number() > succession.active().generation().number()
                && later.number() >= succession.chain().present().number()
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
