package io.quorate.kv.resp.event;

import static io.quorate.races.Schedules.check;
import static io.quorate.races.Schedules.concurrently;
import static io.quorate.races.Schedules.explore;

import io.quorate.api.Bytes;
import io.quorate.kv.fake.ManualLoop;
import io.quorate.kv.resp.program.data.Event;
import io.quorate.races.Planted;
import io.quorate.races.RaceTest;
import java.util.List;

class EventFeedRaceTest {
    private static final List<Bytes> EVENT = List.of(new Event.Replaced(0).encode());

    @RaceTest(
            @Planted(
                    in = EventFeed.class,
                    right = "Emitted next = queue.poll(); long missing = gap.getAndSet(NO_GAP);",
                    wrong = "long missing = gap.getAndSet(NO_GAP); Emitted next = queue.poll();"))
    void eachEventIsDeliveredInOrderOrFollowsAGap() {
        explore(150, () -> {
            ManualLoop loop = new ManualLoop();
            Receiver receiver = new Receiver();
            EventFeed feed = new EventFeed(loop, receiver, 1 << 20);
            feed.onEvents(1, EVENT);
            concurrently(
                    () -> {
                        feed.onGap(2);
                        feed.onEvents(3, EVENT);
                    },
                    () -> loop.runDue());
            loop.runDue();
            check(receiver.events == 2 && receiver.known == 3, "both events arrive");
        });
    }

    @RaceTest(
            @Planted(
                    in = EventFeed.class,
                    right = "gap.accumulateAndGet(version, Math::max); drain.request();",
                    wrong = "drain.request(); gap.accumulateAndGet(version, Math::max);"))
    void droppedEventsAreReportedAsAGap() {
        explore(150, () -> {
            ManualLoop loop = new ManualLoop();
            Receiver receiver = new Receiver();
            EventFeed feed = new EventFeed(loop, receiver, 0);
            feed.onEvents(1, EVENT);
            concurrently(() -> feed.onEvents(2, EVENT), () -> loop.runDue());
            loop.runDue();
            check(receiver.known == 2, "the event or its loss is reported");
            int before = receiver.events;
            feed.onEvents(3, EVENT);
            loop.runDue();
            check(receiver.events == before + 1, "the budget returns to zero");
        });
    }

    private static final class Receiver implements EventConsumer {
        int events;

        /** Up to this version, each event has arrived or was reported as lost. */
        long known;

        @Override
        public boolean isListening() {
            return true;
        }

        @Override
        public void onEvent(long version, Event event) {
            check(version <= known + 1, "no event is skipped silently");
            events++;
            known = Math.max(known, version);
        }

        @Override
        public void onGap(long version) {
            known = Math.max(known, version);
        }
    }
}
