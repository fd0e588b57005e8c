package io.quorate.runtime.generation;

import io.quorate.api.Channel;
import io.quorate.api.Envelope;
import io.quorate.api.EnvelopeListener;
import io.quorate.api.Member;
import io.quorate.api.NodeId;
import io.quorate.api.PeerLink;
import io.quorate.api.Transport;
import io.quorate.api.internal.TransferBudget;
import io.quorate.runtime.host.EngineHold;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.locks.StampedLock;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Routes a group's incoming envelopes to the engine of their generation, and gives the transport the union of the peers
 * of all running engines.
 */
final class GenerationRouter implements EnvelopeListener {

    /**
     * The generation number in envelopes that carry a {@link ControlMessage}. Older builds that do not support engine
     * changes drop such envelopes, as they drop those of any unknown generation.
     */
    static final int CONTROL = Integer.MAX_VALUE;

    private final Transport transport;
    private final int group;
    private final List<Member> configured;
    private final Consumer<Envelope> control;

    /** The route to each generation's engine. Copy-on-write, so deliveries need no lock on the router. */
    private volatile TreeMap<Integer, Route> listeners = new TreeMap<>();

    private volatile boolean isPrompt = true;

    /**
     * The peers of each generation. Guarded by itself, since using the router's monitor could deadlock: the router
     * holds that while {@code transport.unlisten} waits for a delivery, and an engine may update its peers during that
     * delivery.
     */
    private final TreeMap<Integer, List<Member>> peers = new TreeMap<>();

    /**
     * The highest generation number seen in an envelope that arrived while no engine of its generation was listening.
     */
    private volatile int newestSeen;

    /**
     * @param configured the members from this node's configuration
     * @param control receives the envelopes of control messages; must not block
     */
    GenerationRouter(Transport transport, int group, List<Member> configured, Consumer<Envelope> control) {
        this.transport = transport;
        this.group = group;
        this.configured = configured;
        this.control = control;
    }

    int newestSeen() {
        return newestSeen;
    }

    @Override
    public void onEnvelope(Channel channel, Envelope envelope) {
        onEnvelope(channel, envelope, null);
    }

    @Override
    public void onEnvelope(Channel channel, Envelope envelope, @Nullable UUID presented) {
        int generation = envelope.generation();
        Route route = listeners.get(generation);
        if (route != null) {
            route.deliver(channel, envelope, presented);
        } else if (generation == CONTROL) {
            control.accept(envelope);
        } else if (generation > newestSeen) {
            newestSeen = generation;
        }
    }

    @Override
    public void onPeerDown(NodeId peer) {
        listeners.values().forEach(route -> route.listener.onPeerDown(peer));
    }

    /**
     * Whether the listeners of all generations never block. The result changes only while this router is not registered
     * with the transport.
     */
    @Override
    public boolean isPrompt() {
        return isPrompt;
    }

    private static boolean arePrompt(Collection<Route> routes) {
        return routes.stream().allMatch(route -> route.listener.isPrompt());
    }

    private void unlisten(int generation) {
        if (listeners.containsKey(generation)) {
            change(generation, null);
        }
        synchronized (peers) {
            peers.remove(generation);
        }
    }

    /**
     * Adds a generation's listener, or removes it if {@code now} is null. On return, no call to a removed listener is
     * in progress.
     */
    private synchronized void change(int generation, @Nullable EnvelopeListener now) {
        TreeMap<Integer, Route> changed = new TreeMap<>(listeners);
        Route before = now == null ? changed.remove(generation) : changed.put(generation, new Route(now));
        if (before != null && now != null) {
            throw new IllegalStateException("generation " + generation + " has a listener");
        }
        // Stay registered with the transport if possible: envelopes that arrive between unlisten
        // and listen are lost, and must be resent.
        boolean willBePrompt = arePrompt(changed.values());
        boolean stays = !listeners.isEmpty() && !changed.isEmpty() && isPrompt == willBePrompt;
        if (!stays && !listeners.isEmpty()) {
            transport.unlisten(group);
        }
        listeners = changed;
        isPrompt = willBePrompt;
        if (!stays && !changed.isEmpty()) {
            transport.listen(group, this);
        }
        if (before != null) {
            before.close();
        }
    }

    /** Delivers envelopes to the listener of one generation until it is closed. */
    private static final class Route {
        private final EnvelopeListener listener;

        /** Deliveries hold the read lock, and {@link #close} the write lock. */
        private final StampedLock lock = new StampedLock();

        private boolean isClosed;

        Route(EnvelopeListener listener) {
            this.listener = listener;
        }

        void deliver(Channel channel, Envelope envelope, @Nullable UUID presented) {
            long stamp = lock.tryReadLock();
            if (stamp != 0) {
                try {
                    if (!isClosed) {
                        listener.onEnvelope(channel, envelope, presented);
                    }
                } finally {
                    lock.unlockRead(stamp);
                }
            }
        }

        void close() {
            long stamp = lock.writeLock();
            isClosed = true;
            lock.unlockWrite(stamp);
        }
    }

    /** Updates the peers of one generation. If generations disagree about a member, the newest wins. */
    private void updatePeers(int generation, List<Member> members) {
        synchronized (peers) {
            peers.put(generation, members);
            transport.updatePeers(List.copyOf(known()));
        }
    }

    /**
     * The members that any running engine knows, plus the configured members. A configured member may have joined and
     * become leader while this node was lagging.
     */
    Collection<Member> known() {
        TreeMap<NodeId, Member> all = new TreeMap<>();
        Set<String> addresses = new HashSet<>();
        synchronized (peers) {
            peers.descendingMap().values().forEach(members -> addNew(members, all, addresses));
        }
        addNew(configured, all, addresses);
        return all.values();
    }

    private static void addNew(List<Member> members, TreeMap<NodeId, Member> all, Set<String> addresses) {
        for (Member member : members) {
            if (!all.containsKey(member.id()) && addresses.add(member.address())) {
                all.put(member.id(), member);
            }
        }
    }

    /** The transport as the engine of one generation sees it. */
    Transport viewOf(Generation generation) {
        return new View(generation.number());
    }

    private final class View implements Transport, EngineHold {
        private final int generation;

        View(int generation) {
            this.generation = generation;
        }

        @Override
        public void listen(int unused, EnvelopeListener listener) {
            change(generation, listener);
        }

        @Override
        public void unlisten(int unused) {
            GenerationRouter.this.unlisten(generation);
        }

        /** Does nothing, like {@link #close}: the node owns the transport. */
        @Override
        public void start() {}

        @Override
        public String address() {
            return transport.address();
        }

        @Override
        public boolean send(Channel channel, Envelope envelope) {
            return transport.send(channel, envelope);
        }

        @Override
        public int payloadBytesMax() {
            return transport.payloadBytesMax();
        }

        @Override
        public TransferBudget transfers() {
            return transport.transfers();
        }

        @Override
        public boolean holdsEngine() {
            return EngineHold.isOn(transport);
        }

        @Override
        public int carriedBytesMax() {
            return transport.carriedBytesMax();
        }

        @Override
        public void updatePeers(List<Member> members) {
            GenerationRouter.this.updatePeers(generation, members);
        }

        @Override
        public List<PeerLink> links() {
            return transport.links();
        }

        @Override
        public void close() {}
    }
}
