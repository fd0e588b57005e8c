package io.quorate.runtime.feed;

import static io.quorate.races.Schedules.check;
import static io.quorate.races.Schedules.concurrently;
import static io.quorate.races.Schedules.explore;

import io.quorate.api.Bytes;
import io.quorate.api.ConsensusError;
import io.quorate.api.Decision;
import io.quorate.api.Echo;
import io.quorate.api.FeedEvent;
import io.quorate.api.FeedPlace;
import io.quorate.races.Planted;
import io.quorate.races.RaceTest;
import io.quorate.races.TaskQueue;
import io.quorate.runtime.host.QueuedLanes;
import io.quorate.runtime.position.HistoryNames;
import io.quorate.runtime.position.ReplicaPositions;
import io.quorate.support.SerialSubscription;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Flow;

class FeedRaceTest {

    @RaceTest(
            @Planted(
                    in = SerialSubscription.class,
                    right = "while (!wakes.compareAndSet(1, 0));",
                    wrong = "while (wakes.getAndSet(0) < 0);"))
    void aReaderGetsEachRequestedEventOnceWhoeverWakesIt() {
        explore(150, () -> {
            World world = new World();
            world.subscribe();
            world.callbacks.runAll();
            world.subscription.request(1);
            concurrently(() -> world.apply(1), world.callbacks::runAll);
            world.callbacks.runAll();
            check(world.indexes.equals(List.of(1L)), "it has the event");
        });
        explore(150, () -> {
            World world = new World();
            world.subscribe();
            world.callbacks.runAll();
            world.apply(1);
            world.subscription.request(1);
            concurrently(
                    () -> world.apply(2),
                    () -> world.subscription.request(1),
                    world.callbacks::runAll,
                    world.callbacks::runAll);
            world.callbacks.runAll();
            check(world.indexes.equals(List.of(1L, 2L)), "it has both, in order");
        });
    }

    @RaceTest(@Planted(in = Feed.class, right = "subscriptions.add(subscription);", wrong = ""))
    void aReaderThatSubscribesWhileTheReplicaStopsIsTold() {
        explore(60, () -> {
            World world = new World();
            concurrently(world::subscribe, () -> {
                world.positions.fail(new ConsensusError.Closed());
                world.feed.endAll(new ConsensusError.Closed());
            });
            world.callbacks.runAll();
            check(world.errors == 1, "it gets one error");
        });
    }

    @RaceTest(@Planted(in = FeedRing.class, right = "synchronized void append(", wrong = "void append("))
    void aReaderOfTheRingSeesWholeBatches() {
        explore(40, () -> {
            FeedRing ring = new FeedRing(1 << 10);
            concurrently(() -> ring.append(List.of(Entry.timer(1, Bytes.EMPTY)), 1), () -> ring.next(Entry.after(0)));
        });
    }

    @RaceTest(@Planted(in = WriteQueue.class, right = "synchronized long add(", wrong = "long add("))
    void theWriterGetsEachQueuedBlockOnce() {
        explore(40, () -> {
            WriteQueue queue = new WriteQueue(new FeedSpace(), false);
            List<Block> taken = new ArrayList<>();
            concurrently(
                    () -> queue.add(new Block(0, 1, 0, List.of())),
                    () -> taken.addAll(queue.take().blocks()));
            taken.addAll(queue.take().blocks());
            check(taken.size() == 1, "it has the block");
        });
    }

    private static final class World implements Flow.Subscriber<FeedEvent<Bytes, Bytes>> {
        final Feed feed = new Feed(1 << 10, false);
        final ReplicaPositions positions = new ReplicaPositions(
                new Echo(),
                new HistoryNames(() -> List.of("history"), () -> 0),
                new QueuedLanes(),
                Duration.ofSeconds(1),
                1,
                feed);
        final TaskQueue callbacks = new TaskQueue();
        final List<Long> indexes = new ArrayList<>();
        Flow.Subscription subscription;
        int errors;

        void subscribe() {
            feed.subscribe(FeedPlace.START, this, callbacks, positions);
        }

        void apply(long index) {
            feed.onExecuted(List.of(new Decision(index, 1, Bytes.EMPTY)), List.of(Bytes.EMPTY));
            feed.onApplied(index);
        }

        @Override
        public void onSubscribe(Flow.Subscription given) {
            subscription = given;
        }

        @Override
        public void onNext(FeedEvent<Bytes, Bytes> event) {
            indexes.add(event.place().position().index());
        }

        @Override
        public void onError(Throwable error) {
            errors++;
        }

        @Override
        public void onComplete() {}
    }
}
