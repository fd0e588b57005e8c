package io.quorate.runtime.generation;

import io.quorate.api.Channel;
import io.quorate.api.Envelope;
import io.quorate.api.EnvelopeListener;
import io.quorate.api.Member;
import io.quorate.api.NodeId;
import io.quorate.api.PeerLink;
import io.quorate.api.Transport;
import java.util.Collection;
import java.util.List;
import java.util.TreeMap;
import java.util.concurrent.locks.StampedLock;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Brings the envelopes of a group to the engine of their generation, and tells the transport the
 * peers of all generations that are served here.
 */
final class Router implements EnvelopeListener {

    /**
     * The generation of envelopes about the change of engines itself. Builds that do not know it
     * drop them, as they do with those of any generation that they do not serve.
     */
    static final int CONTROL = Integer.MAX_VALUE;

    private final Transport transport;
    private final int group;
    private final List<Member> configured;
    private final Consumer<Envelope> control;

    /** Replaced as a whole. */
    private volatile TreeMap<Integer, Route> listeners = new TreeMap<>();

    /**
     * By generation; guards itself. An engine may name peers while the transport waits for the end
     * of the same call, so this is not guarded by the router.
     */
    private final TreeMap<Integer, List<Member>> peers = new TreeMap<>();

    /** The newest generation that an envelope was of. */
    private volatile int heardOf;

    /**
     * @param configured the members that the node was started with
     * @param control takes, without blocking, the envelopes about the change itself
     */
    Router(Transport transport, int group, List<Member> configured, Consumer<Envelope> control) {
        this.transport = transport;
        this.group = group;
        this.configured = configured;
        this.control = control;
    }

    int heardOf() {
        return heardOf;
    }

    @Override
    public void onEnvelope(Channel channel, Envelope envelope) {
        int generation = envelope.generation();
        Route route = listeners.get(generation);
        if (route != null) {
            route.deliver(channel, envelope);
        } else if (generation == CONTROL) {
            control.accept(envelope);
        } else if (generation > heardOf) {
            heardOf = generation;
        }
    }

    /** Changes only while the transport does not know this listener. */
    @Override
    public boolean isPrompt() {
        return arePrompt(listeners.values());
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

    /** When this returns, a listener that was removed is not being called. */
    private synchronized void change(int generation, @Nullable EnvelopeListener now) {
        TreeMap<Integer, Route> changed = new TreeMap<>(listeners);
        Route before =
                now == null ? changed.remove(generation) : changed.put(generation, new Route(now));
        if (before != null && now != null) {
            throw new IllegalStateException("generation " + generation + " has a listener");
        }
        // Registering again loses envelopes, which the serving engine would have to repeat.
        boolean stays =
                !listeners.isEmpty()
                        && !changed.isEmpty()
                        && isPrompt() == arePrompt(changed.values());
        if (!stays && !listeners.isEmpty()) {
            transport.unlisten(group);
        }
        listeners = changed;
        if (!stays && !changed.isEmpty()) {
            transport.listen(group, this);
        }
        if (before != null) {
            before.close();
        }
    }

    /** The way to the listener of one generation. */
    private static final class Route {
        private final EnvelopeListener listener;

        /** Deliveries share it; closing takes it for good. */
        private final StampedLock lock = new StampedLock();

        Route(EnvelopeListener listener) {
            this.listener = listener;
        }

        void deliver(Channel channel, Envelope envelope) {
            long stamp = lock.tryReadLock();
            if (stamp != 0) {
                try {
                    listener.onEnvelope(channel, envelope);
                } finally {
                    lock.unlockRead(stamp);
                }
            }
        }

        void close() {
            lock.asWriteLock().lock();
        }
    }

    /** Where two generations differ, the newer one is right. */
    private void updatePeers(int generation, List<Member> members) {
        synchronized (peers) {
            peers.put(generation, members);
            transport.updatePeers(List.copyOf(known()));
        }
    }

    /**
     * The members that some engine here has named, and the configured ones. One of those may have
     * joined the generation and become its leader while this node was behind.
     */
    Collection<Member> known() {
        TreeMap<NodeId, Member> all = new TreeMap<>();
        synchronized (peers) {
            peers.descendingMap().values().forEach(members -> addNew(members, all));
        }
        addNew(configured, all);
        return all.values();
    }

    private static void addNew(List<Member> members, TreeMap<NodeId, Member> all) {
        for (Member member : members) {
            if (all.values().stream()
                    .noneMatch(other -> other.address().equals(member.address()))) {
                all.putIfAbsent(member.id(), member);
            }
        }
    }

    /** The transport as the engine of one generation sees it. */
    Transport viewOf(Generation generation) {
        return new View(generation.number());
    }

    private final class View implements Transport {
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
            Router.this.unlisten(generation);
        }

        /** Nothing, as {@link #close}: the transport belongs to the node. */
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
        public void updatePeers(List<Member> members) {
            Router.this.updatePeers(generation, members);
        }

        @Override
        public List<PeerLink> links() {
            return transport.links();
        }

        @Override
        public void close() {}
    }
}
