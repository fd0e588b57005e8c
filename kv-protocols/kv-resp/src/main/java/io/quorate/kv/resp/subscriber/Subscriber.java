package io.quorate.kv.resp.subscriber;

import io.quorate.api.Bytes;
import io.quorate.kv.resp.program.pubsub.SubscriptionKind;
import io.quorate.kv.resp.program.wire.Reply;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.EnumMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.atomic.AtomicIntegerArray;
import java.util.concurrent.atomic.AtomicLong;

/** The subscriptions of one connection. Other threads may only read the subscription counts. */
public final class Subscriber {

    /** The approximate object overhead of one subscription. */
    private static final int SUBSCRIPTION_BYTES = 320;

    private static final long NOT_BEGUN = -1;

    /** The connection of a subscriber. */
    public interface Output {
        boolean isResp3();

        /** Whether the connection's user may get a published message at this moment. */
        boolean mayReceive(Bytes channel, Bytes payload);

        /** Queues a message behind the replies that are ready. */
        void push(SharedBytes message);

        /** Sends as many queued messages as the client accepts. */
        void flush();

        /** The size of the queued messages. Safe to call from any thread. */
        long backlogBytes();

        /** Closes the connection at once, and logs why. */
        void disconnect(String reason);
    }

    private final Subscriptions loop;
    private final Output output;
    private final Map<SubscriptionKind, Set<Bytes>> names = new EnumMap<>(SubscriptionKind.class);
    private final AtomicIntegerArray counts = new AtomicIntegerArray(SubscriptionKind.values().length);

    /** For each confirmation that is not sent yet, the messages that must follow it. */
    private final Deque<List<SharedBytes>> unconfirmed = new ArrayDeque<>(1);

    private final AtomicLong unconfirmedBytes = new AtomicLong();
    private volatile boolean subscribed;
    private long heldBytes;
    private long afterVersion = NOT_BEGUN;
    private boolean closed;

    public Subscriber(Subscriptions loop, Output output) {
        this.loop = loop;
        this.output = output;
    }

    /** Makes this connection receive only the messages that are published after the given version. */
    public void beginAfter(long version) {
        afterVersion = version;
    }

    public boolean hasBegun() {
        return afterVersion != NOT_BEGUN;
    }

    /** Subscribes, unless the subscription exists already. Call {@link #beginAfter} first. */
    public void add(SubscriptionKind kind, Bytes name) {
        if (!closed
                && names.computeIfAbsent(kind, absent -> new LinkedHashSet<>()).add(name)) {
            loop.add(kind, name, this, afterVersion);
            count(kind, name, 1);
        }
    }

    public void remove(SubscriptionKind kind, Bytes name) {
        Set<Bytes> ofKind = names.get(kind);
        if (ofKind != null && ofKind.remove(name)) {
            loop.remove(kind, name, this);
            count(kind, name, -1);
        }
    }

    private void count(SubscriptionKind kind, Bytes name, int change) {
        counts.addAndGet(index(kind), change);
        heldBytes += (long) change * (SUBSCRIPTION_BYTES + name.size());
        subscribed = heldBytes > 0;
    }

    private static int index(SubscriptionKind kind) {
        return switch (kind) {
            case CHANNEL -> 0;
            case PATTERN -> 1;
            case SHARD_CHANNEL -> 2;
        };
    }

    public void removeAll() {
        names.keySet().forEach(kind -> names(kind).forEach(name -> remove(kind, name)));
    }

    /** Ends all subscriptions, also those that are still being set up. */
    public void close() {
        closed = true;
        removeAll();
        unconfirmed.forEach(messages -> messages.forEach(SharedBytes::release));
        unconfirmed.clear();
    }

    /** Holds back further messages, since a change of the subscriptions has yet to be confirmed. */
    public void beginConfirmation() {
        unconfirmed.add(new ArrayList<>());
    }

    /** Returns the oldest confirmation together with the messages that have waited for it. */
    public Bytes endConfirmation(Reply confirmation) {
        for (SharedBytes message : Objects.requireNonNullElse(unconfirmed.poll(), List.<SharedBytes>of())) {
            confirmation.raw(message.bytes());
            unconfirmedBytes.addAndGet(-message.bytes().size());
            message.release();
        }
        return confirmation.bytes();
    }

    void push(SharedBytes message) {
        if (closed || unconfirmed.isEmpty()) {
            output.push(message);
        } else {
            message.retain();
            unconfirmed.getLast().add(message);
            unconfirmedBytes.addAndGet(message.bytes().size());
        }
    }

    /** The size of the messages that wait. Safe to call from any thread. */
    long backlogBytes() {
        return output.backlogBytes() + unconfirmedBytes.get();
    }

    /** The subscribed channels or patterns of one kind, the oldest first. */
    public List<Bytes> names(SubscriptionKind kind) {
        return List.copyOf(names.getOrDefault(kind, Set.of()));
    }

    public boolean has(SubscriptionKind kind, Bytes name) {
        return names.getOrDefault(kind, Set.of()).contains(name);
    }

    public int count(SubscriptionKind kind) {
        return counts.get(index(kind));
    }

    public boolean isSubscribed() {
        return subscribed;
    }

    public long heldBytes() {
        return heldBytes;
    }

    /** Sends a message to this subscriber alone, without ordering it through the replicated log. */
    public void send(Bytes channel, Bytes payload) {
        send(loop.frame(output.isResp3(), SubscriptionKind.CHANNEL, List.of(channel, payload))
                .bytes());
    }

    /** Sends encoded pushes to this connection alone, and closes it if it reads too slowly. */
    public void send(Bytes pushes) {
        loop.send(this, pushes);
    }

    Output output() {
        return output;
    }
}
