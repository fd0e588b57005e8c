package io.quorate.kv.resp.event;

import io.quorate.api.Bytes;
import io.quorate.kv.program.KeyListener;
import io.quorate.kv.protocol.SharedTask;
import io.quorate.kv.resp.program.data.Databases;
import io.quorate.kv.resp.program.data.Entry;
import io.quorate.kv.resp.program.data.Event;
import io.quorate.kv.resp.program.data.TouchedKeys;
import java.util.List;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Queues events for one {@link EventConsumer}, so that the thread that applies the log never waits for clients. If the
 * event loop falls too far behind, events are dropped, and {@link EventConsumer#onGap} reports the loss.
 */
public final class EventFeed implements KeyListener {

    /** The most events that one task handles before the event loop serves its connections again. */
    private static final int EVENTS_OF_TURN = 1_024;

    /** The approximate object overhead of one event. */
    private static final int EVENT_BYTES = 64;

    private static final long NO_GAP = -1;

    private record Emitted(long version, List<Bytes> events, long bytes) {}

    private final EventConsumer consumer;
    private final long bytesMax;
    private final ConcurrentLinkedQueue<Emitted> queue = new ConcurrentLinkedQueue<>();
    private final AtomicLong queuedBytes = new AtomicLong();
    private final AtomicLong gap = new AtomicLong(NO_GAP);
    private final SharedTask drain;

    public EventFeed(Executor loop, EventConsumer consumer, long bytesMax) {
        this.drain = new SharedTask(loop, this::drain);
        this.consumer = consumer;
        this.bytesMax = bytesMax;
    }

    @Override
    public void onEvents(long version, List<Bytes> events) {
        if (!consumer.isListening()) {
            return;
        }
        if (queuedBytes.get() > bytesMax) {
            onGap(version);
            return;
        }
        long bytes = 0;
        for (Bytes event : events) {
            bytes += EVENT_BYTES + event.size();
        }
        queuedBytes.addAndGet(bytes);
        queue.add(new Emitted(version, events, bytes));
        drain.request();
    }

    @Override
    public boolean wantsKeys() {
        return consumer.wantsChanges();
    }

    @Override
    public void onKeys(long version, String table, List<Bytes> keys) {
        if (Databases.holdsKeys(table) && !keys.isEmpty()) {
            onEvents(
                    version,
                    keys.stream()
                            .map(key -> new Event.Changed(Entry.keyIn(key), TouchedKeys.ANYBODY, false).encode())
                            .toList());
        }
    }

    @Override
    public void onGap(long version) {
        gap.accumulateAndGet(version, Math::max);
        drain.request();
    }

    private void drain() {

        for (int passed = 0; passed < EVENTS_OF_TURN; ) {
            Emitted next = queue.poll();
            long missing = gap.getAndSet(NO_GAP);
            if (missing != NO_GAP) {
                consumer.onGap(missing);
            }
            if (next == null) {
                break;
            }
            queuedBytes.addAndGet(-next.bytes());
            next.events().forEach(event -> consumer.onEvent(next.version(), Event.decode(event)));
            passed += next.events().size();
        }
        consumer.flush();
        if (!queue.isEmpty()) {
            drain.request();
        }
    }
}
