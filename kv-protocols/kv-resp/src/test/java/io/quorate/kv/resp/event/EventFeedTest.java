package io.quorate.kv.resp.event;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.kv.resp.program.data.Event;
import io.quorate.kv.resp.program.wire.Text;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class EventFeedTest implements EventConsumer {
    private static final Event READY = new Event.Ready(0, Text.bytes("k"));

    /** The tasks of an event loop that runs only when a test lets it. */
    private final List<Runnable> tasks = new ArrayList<>();

    private final List<String> calls = new ArrayList<>();
    private final List<Event> events = new ArrayList<>();
    private boolean isListening = true;

    @Test
    void passesOnEveryKindOfEventInOrderWithOneTaskAndOneFlush() {
        EventFeed feed = new EventFeed(tasks::add, this, 1 << 20);
        Bytes binary = Text.bytes("\0\u00ff\r\n");
        List<Event> sent = List.of(
                new Event.Message(Bytes.EMPTY, binary),
                new Event.ShardMessage(binary, Bytes.EMPTY),
                new Event.Ready(15, Bytes.EMPTY),
                new Event.Replaced(15));

        feed.onEvents(7, sent.subList(0, 3).stream().map(Event::encode).toList());
        feed.onEvents(9, List.of(sent.get(3).encode()));
        assertThat(calls).as("calls on the applying thread").isEmpty();
        assertThat(tasks).hasSize(1);
        runLoop();

        assertThat(events).isEqualTo(sent);
        assertThat(calls).containsExactly("7", "7", "7", "9", "flush");
    }

    @Test
    void aLongQueueLeavesTheEventLoopTimeForItsConnections() {
        EventFeed feed = new EventFeed(tasks::add, this, 1 << 20);
        for (int version = 1; version <= 3_000; version++) {
            feed.onEvents(version, List.of(READY.encode()));
        }

        tasks.remove(0).run();
        assertThat(events).hasSizeBetween(1, 1_500);
        assertThat(calls).endsWith("flush");

        runLoop();
        assertThat(calls)
                .filteredOn(call -> !call.equals("flush"))
                .isEqualTo(IntStream.rangeClosed(1, 3_000)
                        .mapToObj(Integer::toString)
                        .toList());
    }

    @Test
    void anEventIsDeliveredOrCoveredByAGapBeforeAnyLaterOne() {
        EventFeed feed = new EventFeed(tasks::add, this, 500);
        Random random = new Random(1);
        for (int version = 1; version <= 1_000; version++) {
            feed.onEvents(version, List.of(READY.encode()));
            if (random.nextInt(8) == 0) {
                runLoop();
            }
        }
        runLoop();

        int known = 0;
        for (String call : calls) {
            if (call.startsWith("gap ")) {
                known = Math.max(known, Integer.parseInt(call.substring(4)));
            } else if (!call.equals("flush")) {
                assertThat(Integer.parseInt(call)).isLessThanOrEqualTo(known + 1);
                known = Math.max(known, Integer.parseInt(call));
            }
        }
        assertThat(known).isEqualTo(1_000);
        assertThat(events).as("the queue overflows and recovers").hasSizeBetween(400, 900);
    }

    @Test
    void queuesNothingWhileNobodyListens() {
        EventFeed feed = new EventFeed(tasks::add, this, 500);
        isListening = false;

        feed.onEvents(1, List.of(READY.encode()));

        assertThat(tasks).isEmpty();
    }

    private void runLoop() {
        while (!tasks.isEmpty()) {
            tasks.remove(0).run();
        }
    }

    @Override
    public boolean isListening() {
        return isListening;
    }

    @Override
    public void onEvent(long version, Event event) {
        calls.add(Long.toString(version));
        events.add(event);
    }

    @Override
    public void onGap(long version) {
        calls.add("gap " + version);
    }

    @Override
    public void flush() {
        calls.add("flush");
    }
}
