package io.quorate.kv.resp.subscriber;

import io.quorate.api.Bytes;
import io.quorate.kv.protocol.BufferLimit;
import io.quorate.kv.protocol.ClientBudget;
import io.quorate.kv.resp.program.pubsub.ChannelPattern;
import io.quorate.kv.resp.program.pubsub.SubscriptionKind;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.stream.Stream;

/** The subscriptions of all event loops of a node. Thread-safe. */
public final class Channels {

    /** A subscriber with less backlog than this does not count as slow. */
    private static final long SLOW_BYTES_MIN = 64 << 10;

    private final SubscriberCounts counts;
    private final BufferLimit buffers;
    private final long backlogBytesMax;
    private final List<Subscriptions> loops = new CopyOnWriteArrayList<>();

    public Channels(ClientBudget budget, SubscriberCounts counts) {
        this.counts = counts;
        this.buffers = budget.buffers();
        this.backlogBytesMax = budget.limits().unreadBytesMax() / 2;
    }

    public SubscriberCounts counts() {
        return counts;
    }

    /** Creates the subscriptions of one more event loop. */
    public Subscriptions addLoop(Executor executor) {
        Subscriptions loop = new Subscriptions(this, executor, buffers.open(() -> {}));
        loops.add(loop);
        return loop;
    }

    /** The number of subscribers of one channel or pattern. */
    public int subscribers(SubscriptionKind kind, Bytes name) {
        int count = 0;
        for (Subscriptions loop : loops) {
            count += loop.of(kind).getOrDefault(name, Map.of()).size();
        }
        return count;
    }

    /** The number of subscriptions that a message to a channel or a shard channel would reach. */
    public int receivers(SubscriptionKind kind, Bytes channel) {
        return subscribers(kind, channel) + (kind == SubscriptionKind.CHANNEL ? matchingSubscribers(channel) : 0);
    }

    private int matchingSubscribers(Bytes channel) {
        int count = 0;
        for (Subscriptions loop : loops) {
            for (Map.Entry<Bytes, Map<Subscriber, Long>> pattern :
                    loop.of(SubscriptionKind.PATTERN).entrySet()) {
                if (ChannelPattern.match(pattern.getKey(), channel) == ChannelPattern.Outcome.MATCH) {
                    count += pattern.getValue().size();
                }
            }
        }
        return count;
    }

    /** The channels or patterns of one kind that have subscribers. */
    public Set<Bytes> names(SubscriptionKind kind) {
        Set<Bytes> names = new HashSet<>();
        loops.forEach(loop -> names.addAll(loop.of(kind).keySet()));
        return names;
    }

    /** The subscribed channels or patterns of one kind that match a glob pattern, sorted. */
    public List<Bytes> namesMatching(SubscriptionKind kind, Bytes pattern) {
        return names(kind).stream()
                .filter(name -> ChannelPattern.matches(pattern, name))
                .sorted()
                .toList();
    }

    /**
     * Disconnects each of the {@code served} subscribers whose backlog is too large. If the node's memory is short,
     * every event loop also disconnects its subscribers that are furthest behind, to protect the other clients.
     */
    void disconnectSlow(Subscriptions caller, List<Subscriber> served) {
        for (Subscriber subscriber : served) {
            if (backlog(subscriber) > backlogBytesMax) {
                subscriber
                        .output()
                        .disconnect("it has left more than " + backlogBytesMax + " bytes of messages unread");
            }
        }
        if (isMemoryShort()) {
            disconnectFurthestBehind(caller, served);
            loops.stream().filter(loop -> !loop.equals(caller)).forEach(Subscriptions::relieveSoon);
        }
    }

    /** Chooses among the subscribers of an event loop, and further clients that get pushes. */
    void disconnectFurthestBehind(Subscriptions caller, List<Subscriber> further) {
        long largest = loops.stream()
                .flatMap(Subscriptions::all)
                .mapToLong(each -> backlog(each.getKey()))
                .max()
                .orElse(0);
        List<Subscriber> behind = Stream.concat(caller.all().map(Map.Entry::getKey), further.stream())
                .filter(each -> backlog(each) >= Math.max(SLOW_BYTES_MIN, largest / 2))
                .distinct()
                .toList();
        for (Subscriber subscriber : behind) {
            if (isMemoryShort()) {
                subscriber
                        .output()
                        .disconnect("it is behind with its messages, and the node's buffers are nearly full");
            }
        }
    }

    private boolean isMemoryShort() {
        return buffers.heldBytes() > buffers.bytesMax() / 4 * 3;
    }

    private static long backlog(Subscriber subscriber) {
        return subscriber.backlogBytes();
    }
}
