package io.quorate.kv.resp.subscriber;

import io.quorate.api.Bytes;
import io.quorate.kv.protocol.BufferLimit;
import io.quorate.kv.protocol.SharedTask;
import io.quorate.kv.resp.event.EventConsumer;
import io.quorate.kv.resp.program.data.Event;
import io.quorate.kv.resp.program.pubsub.ChannelPattern;
import io.quorate.kv.resp.program.pubsub.SubscriptionKind;
import io.quorate.kv.resp.program.wire.Reply;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The subscriptions of the connections of one event loop. Other threads may only read them.
 *
 * <p>Invariant: a subscription receives each message that is published after its start version exactly once and in
 * order, or else its connection is closed.
 */
public final class Subscriptions implements EventConsumer {

    /**
     * After this many bytes of messages, subscribers are flushed and checked for being slow. One event can produce many
     * bytes, since each matching pattern gets its own copy.
     */
    private static final long UNFLUSHED_BYTES_MAX = 1 << 20;

    private final Channels node;

    private final BufferLimit.Share memory;

    /** For each channel or pattern: its subscribers, each with the version after which it gets messages. */
    private final Map<SubscriptionKind, Map<Bytes, Map<Subscriber, Long>>> byKind =
            new EnumMap<>(SubscriptionKind.class);

    /** The subscribers that have got messages since the last flush. */
    private final Set<Subscriber> reached = new LinkedHashSet<>();

    private final AtomicInteger count = new AtomicInteger();
    private final SharedTask relief;
    private long unflushedBytes;

    Subscriptions(Channels node, Executor loop, BufferLimit.Share memory) {
        this.relief = new SharedTask(loop, () -> node.disconnectFurthestBehind(this, List.of()));
        this.node = node;
        this.memory = memory;
        for (SubscriptionKind kind : SubscriptionKind.values()) {
            byKind.put(kind, new ConcurrentHashMap<>());
        }
    }

    Map<Bytes, Map<Subscriber, Long>> of(SubscriptionKind kind) {
        return Objects.requireNonNull(byKind.get(kind));
    }

    void add(SubscriptionKind kind, Bytes name, Subscriber subscriber, long afterVersion) {
        of(kind).computeIfAbsent(name, absent -> new ConcurrentHashMap<>(2)).put(subscriber, afterVersion);
        count.incrementAndGet();
        node.counts().add(kind, name, 1);
    }

    void remove(SubscriptionKind kind, Bytes name, Subscriber subscriber) {
        of(kind).computeIfPresent(name, (same, subscribers) -> {
            subscribers.remove(subscriber);
            return subscribers.isEmpty() ? null : subscribers;
        });
        count.decrementAndGet();
        node.counts().add(kind, name, -1);
    }

    /** Each subscription's subscriber, with the version after which it gets messages. */
    Stream<Map.Entry<Subscriber, Long>> all() {
        return byKind.values().stream()
                .flatMap(names -> names.values().stream())
                .flatMap(subscribers -> subscribers.entrySet().stream());
    }

    @Override
    public boolean isListening() {
        return count.get() > 0;
    }

    @Override
    public void onEvent(long version, Event event) {
        if (event instanceof Event.Message message) {
            deliver(version, SubscriptionKind.CHANNEL, List.of(message.channel(), message.payload()));
            for (Bytes pattern : of(SubscriptionKind.PATTERN).keySet()) {
                deliverIfMatching(version, pattern, message);
            }
        } else if (event instanceof Event.ShardMessage message) {
            deliver(version, SubscriptionKind.SHARD_CHANNEL, List.of(message.channel(), message.payload()));
        }
    }

    private void deliverIfMatching(long version, Bytes pattern, Event.Message message) {
        ChannelPattern.Outcome outcome = ChannelPattern.match(pattern, message.channel());
        if (outcome == ChannelPattern.Outcome.MATCH) {
            deliver(version, SubscriptionKind.PATTERN, List.of(pattern, message.channel(), message.payload()));
        } else if (outcome == ChannelPattern.Outcome.TOO_COSTLY) {
            disconnect(
                    List.copyOf(of(SubscriptionKind.PATTERN)
                            .getOrDefault(pattern, Map.of())
                            .keySet()),
                    "its pattern takes too long to match a channel");
        }
    }

    /** Queues a message for the subscribers of the channel or pattern that {@code parts.get(0)} names. */
    private void deliver(long version, SubscriptionKind kind, List<Bytes> parts) {
        Map<Subscriber, Long> subscribers = of(kind).get(parts.get(0));
        if (subscribers == null) {
            return;
        }
        Bytes channel = parts.get(parts.size() - 2);
        Bytes payload = parts.get(parts.size() - 1);
        Map<Boolean, SharedBytes> byProtocol = new HashMap<>(4);
        Function<Boolean, SharedBytes> encode = resp3 -> frame(resp3, kind, parts);
        subscribers.forEach((subscriber, afterVersion) -> {
            if (version > afterVersion && subscriber.output().mayReceive(channel, payload)) {
                subscriber.push(byProtocol.computeIfAbsent(subscriber.output().isResp3(), encode));
                reached.add(subscriber);
            }
        });
        for (SharedBytes frame : byProtocol.values()) {
            unflushedBytes += frame.bytes().size();
        }
        if (unflushedBytes > UNFLUSHED_BYTES_MAX) {
            flush();
        }
    }

    SharedBytes frame(boolean resp3, SubscriptionKind kind, List<Bytes> parts) {
        Reply message = new Reply(resp3).push(1 + parts.size()).bulk(kind.word("message"));
        parts.forEach(message::bulk);
        // Copy to an array of the exact size: a reply's buffer can be twice as large as its
        // content.
        return new SharedBytes(Bytes.wrap(message.bytes().toByteArray()), memory);
    }

    void send(Subscriber subscriber, Bytes push) {
        subscriber.push(new SharedBytes(Bytes.wrap(push.toByteArray()), memory));
        subscriber.output().flush();
        node.disconnectSlow(this, List.of(subscriber));
    }

    @Override
    public void flush() {
        List<Subscriber> served = List.copyOf(reached);
        reached.clear();
        unflushedBytes = 0;
        served.forEach(subscriber -> subscriber.output().flush());
        node.disconnectSlow(this, served);
    }

    /** Asks this event loop to disconnect its subscribers that are furthest behind. Any thread may call it. */
    void relieveSoon() {
        relief.request();
    }

    @Override
    public void onGap(long version) {
        disconnect(
                all().filter(each -> each.getValue() < version)
                        .map(Map.Entry::getKey)
                        .distinct()
                        .toList(),
                "this node has fallen behind and skipped messages");
    }

    private static void disconnect(List<Subscriber> subscribers, String reason) {
        subscribers.forEach(subscriber -> subscriber.output().disconnect(reason));
    }
}
