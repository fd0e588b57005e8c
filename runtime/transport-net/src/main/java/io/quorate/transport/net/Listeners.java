package io.quorate.transport.net;

import io.quorate.api.Channel;
import io.quorate.api.Envelope;
import io.quorate.api.EnvelopeListener;
import io.quorate.api.NodeId;
import io.quorate.support.Burst;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The listeners of all groups. */
final class Listeners {

    private static final Logger LOG = LoggerFactory.getLogger(Listeners.class);

    private static final long FOREVER_NANOS = Long.MAX_VALUE / 2;

    private final Map<Integer, Listening> groups = new ConcurrentHashMap<>();

    /** The number of listeners that may block. */
    private volatile int blocking;

    synchronized void listen(int group, EnvelopeListener listener) {
        if (groups.putIfAbsent(group, new Listening(listener)) != null) {
            throw new IllegalStateException("group " + group + " has a listener");
        }
        blocking += listener.isPrompt() ? 0 : 1;
    }

    void unlisten(int group) {
        Listening listening = remove(group);
        if (listening != null) {
            listening.end();
            listening.awaitEnd(System.nanoTime() + FOREVER_NANOS);
        }
    }

    private synchronized @Nullable Listening remove(int group) {
        Listening listening = groups.remove(group);
        blocking -= listening == null || listening.isPrompt() ? 0 : 1;
        return listening;
    }

    /** Whether no listener ever blocks. */
    boolean arePrompt() {
        return blocking == 0;
    }

    /** Whether the listeners that would receive {@code batch} never block. */
    boolean arePrompt(List<Envelope> batch) {
        return arePrompt()
                || batch.stream()
                        .map(envelope -> groups.get(envelope.group()))
                        .allMatch(listening -> listening != null && listening.isPrompt());
    }

    /**
     * Delivers the envelopes of a batch in order, as long as {@code mayContinue} is true. If no listener blocks, they
     * form one {@link Burst}.
     *
     * @param accepted receives each envelope that a listener has accepted
     */
    void deliver(
            Channel channel,
            List<Envelope> batch,
            @Nullable UUID presented,
            BooleanSupplier mayContinue,
            Consumer<Envelope> accepted) {
        Runnable delivery = () -> deliverEach(channel, batch, presented, mayContinue, accepted);
        if (batch.size() == 1 || !arePrompt(batch)) {
            delivery.run();
            return;
        }
        try {
            Burst.run(delivery);
        } catch (RuntimeException e) {
            LOG.warn("node {} failed to process a batch", batch.get(0).to(), e);
        }
    }

    private void deliverEach(
            Channel channel,
            List<Envelope> batch,
            @Nullable UUID presented,
            BooleanSupplier mayContinue,
            Consumer<Envelope> accepted) {
        Listening inside = null;
        int group = 0;
        try {
            for (Envelope envelope : batch) {
                if (!mayContinue.getAsBoolean()) {
                    return;
                }
                if (inside == null || group != envelope.group()) {
                    leave(inside);
                    group = envelope.group();
                    inside = enter(group);
                }
                if (inside != null && inside.deliver(channel, envelope, presented)) {
                    accepted.accept(envelope);
                }
            }
        } finally {
            leave(inside);
        }
    }

    private @Nullable Listening enter(int group) {
        Listening listening = groups.get(group);
        return listening != null && listening.enter() ? listening : null;
    }

    private static void leave(@Nullable Listening inside) {
        if (inside != null) {
            inside.leave();
        }
    }

    void onPeerDown(NodeId peer) {
        groups.values().forEach(listening -> listening.onPeerDown(peer));
    }

    /** Stops all deliveries, and waits for the deliveries in progress to finish, at most until the deadline. */
    void close(long deadlineNanos) {
        groups.values().forEach(Listening::end);
        groups.values().forEach(listening -> listening.awaitEnd(deadlineNanos));
        groups.clear();
    }
}
