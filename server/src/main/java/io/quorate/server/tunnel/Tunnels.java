package io.quorate.server.tunnel;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import io.quorate.api.Bytes;
import io.quorate.api.NodeId;
import io.quorate.kv.KvErrorCode;
import io.quorate.kv.protocol.namespace.Tunnel;
import io.quorate.server.thread.Scheduler;
import io.quorate.server.tunnel.v1.Batch;
import io.quorate.server.tunnel.v1.Frame;
import io.quorate.support.Burst;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The tunnels of a node, in one {@link Session} to and one from each peer. It has a timer only while a session is at
 * work. Thread-safe.
 *
 * <p>Invariant: a session is accepted at most once, although the transport may duplicate its first batch. It names the
 * boot of its acceptor, and that boot remembers the opener's highest number.
 */
public final class Tunnels {
    static final long TICK_MILLIS = 100;

    private static final Logger LOG = LoggerFactory.getLogger(Tunnels.class);

    /** What tunnels need from their node. No method blocks, or calls a tunnel. */
    public interface Network {
        /** A number that differs between the starts of this node. */
        long boot();

        /** Empty while there is no connection to the node, or its boot is unknown. */
        Optional<Long> bootOf(NodeId node);

        boolean isConnected(NodeId node);

        /** The payload may be lost, duplicated and reordered on its way to {@link #receive}. */
        void send(NodeId to, boolean isFromOpener, Bytes payload);
    }

    /** Takes the tunnels that other nodes open. It must not block. */
    public interface Acceptor {
        /** Returns the reason if it refuses the tunnel, which it must then not have used. */
        Optional<String> accept(ByteString destination, Tunnel tunnel);
    }

    /**
     * Where a tunnel leads. Its functions must not block, or call a tunnel.
     *
     * @param namespaceId whose share of the unread messages the tunnel uses, at both ends
     * @param destination what the {@link Acceptor} gets
     * @param targets the nodes to try, in order
     * @param isAbandoned whether to break the tunnel off; it is polled
     */
    public record Route(
            long namespaceId, ByteString destination, Supplier<List<NodeId>> targets, BooleanSupplier isAbandoned) {}

    private record Boot(NodeId node, long number) {}

    private final Network network;
    private final Acceptor acceptor;
    private final Scheduler scheduler;
    private final DeferringLock lock = new DeferringLock();
    private final TunnelInbox.Total held = new TunnelInbox.Total();
    private final AtomicLong lastTunnel = new AtomicLong();
    private final Map<Session.Id, Session> sessions = new LinkedHashMap<>();
    private final Map<NodeId, Session> opened = new HashMap<>();

    /** The latest session that each boot of a peer has opened here, even if it has ended. */
    private final Map<Boot, Session.Id> accepted = new HashMap<>();

    private final List<TunnelEnd> searching = new ArrayList<>();
    private long lastSession;
    private boolean isTicking;
    private boolean isClosed;

    public Tunnels(Network network, Acceptor acceptor, Scheduler scheduler) {
        this.network = network;
        this.acceptor = acceptor;
        this.scheduler = scheduler;
    }

    /** A tunnel to the first target that takes it. Nothing happens before its start. */
    public Tunnel open(Route route) {
        return new TunnelEnd(
                lastTunnel.incrementAndGet(),
                lock,
                new TunnelInbox(held, route.namespaceId()),
                Optional.of(new TunnelSearch(this, route)));
    }

    Optional<Session> sessionTo(NodeId node) {
        if (isClosed || opened.containsKey(node)) {
            return Optional.ofNullable(opened.get(node));
        }
        Optional<Session> session = network.bootOf(node)
                .map(boot -> begin(new Session.Id(node, true, network.boot(), boot, ++lastSession)));
        session.ifPresent(begun -> opened.put(node, begun));
        return session;
    }

    private Session begin(Session.Id id) {
        Session session = new Session(id, this, lock);
        sessions.put(id, session);
        tickSoon();
        return session;
    }

    /** Returns false if there will be no further tick. */
    boolean resumeAtNextTick(TunnelEnd end) {
        searching.add(end);
        tickSoon();
        return !isClosed;
    }

    void send(Session.Id id, Batch batch) {
        network.send(id.peer(), id.isOpener(), Bytes.wrap(batch.toByteArray()));
    }

    /** Handles what a node has {@link Network#send sent}. */
    public void receive(NodeId from, boolean isFromOpener, Bytes payload) {
        Batch batch;
        try {
            batch = Batch.parseFrom(payload.asByteBuffer());
        } catch (InvalidProtocolBufferException e) {
            LOG.warn("node {} has relayed an unreadable batch: {}", from, e.getMessage());
            return;
        }
        Session.Id id =
                new Session.Id(from, !isFromOpener, batch.getOpenerBoot(), batch.getAcceptorBoot(), batch.getSession());
        Burst.run(() -> lock.run(() -> receive(id, batch)));
    }

    private void receive(Session.Id id, Batch batch) {
        if (batch.getReset()) {
            end(id, "node " + id.peer() + " has restarted, or has lost its connection to this node");
            return;
        }
        Session session = isNew(id) ? acceptSession(id) : sessions.get(id);
        if (session == null) {
            reset(id);
            return;
        }
        session.receive(batch);
        tickSoon();
    }

    private void reset(Session.Id id) {
        send(id, id.header().toBuilder().setReset(true).build());
    }

    private boolean isNew(Session.Id id) {
        if (isClosed || id.isOpener() || id.acceptorBoot() != network.boot()) {
            return false;
        }
        Session.Id latest = accepted.get(new Boot(id.peer(), id.openerBoot()));
        return latest == null || latest.number() < id.number();
    }

    private Session acceptSession(Session.Id id) {
        Session.Id former = accepted.put(new Boot(id.peer(), id.openerBoot()), id);
        if (former != null) {
            end(former, "node " + id.peer() + " has lost its connection to this node");
        }
        return begin(id);
    }

    void accept(Session session, Frame open) {
        TunnelEnd end =
                new TunnelEnd(open.getTunnel(), lock, new TunnelInbox(held, open.getNamespaceId()), Optional.empty());
        end.join(session);
        lock.defer(() -> offer(open.getOpen(), end));
    }

    private void offer(ByteString destination, TunnelEnd end) {
        try {
            acceptor.accept(destination, end).ifPresent(why -> lock.run(() -> end.refuse(why)));
        } catch (RuntimeException e) {
            LOG.error("a relayed client could not be accepted", e);
            lock.run(() -> end.abort(KvErrorCode.INTERNAL, "the node with the replica could not accept the client"));
        }
    }

    private void end(Session.Id id, String why) {
        Session session = sessions.remove(id);
        if (session != null) {
            opened.remove(id.peer(), session);
            session.fail(why);
        }
    }

    private void tickSoon() {
        if (!isTicking && !isClosed) {
            isTicking = true;
            scheduler.after(TICK_MILLIS, () -> Burst.run(() -> lock.run(this::tick)));
        }
    }

    private void tick() {
        isTicking = false;
        List<TunnelEnd> paused = List.copyOf(searching);
        searching.clear();
        List.copyOf(sessions.values()).forEach(this::tick);
        paused.forEach(TunnelEnd::tick);
    }

    private void tick(Session session) {
        Session.Id id = session.id();
        Optional<String> failure = session.isIdle() ? Optional.empty() : session.tick(network.isConnected(id.peer()));
        if (failure.isPresent()) {
            reset(id);
            end(id, failure.get());
        } else if (!session.isIdle()) {
            tickSoon();
        } else if (id.isOpener()) {
            // A new session costs nothing, and names the boot that the peer has by then.
            end(id, "the session is idle");
        }
    }

    /** Fails all tunnels at both ends, and all later ones. */
    public void close() {
        lock.run(() -> {
            isClosed = true;
            opened.clear();
            for (Session.Id id : List.copyOf(sessions.keySet())) {
                reset(id);
                end(id, "this node stops");
            }
            tick();
        });
    }
}
