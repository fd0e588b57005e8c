package io.quorate.server.kv;

import static io.quorate.races.Schedules.check;
import static io.quorate.races.Schedules.concurrently;
import static io.quorate.races.Schedules.explore;

import io.quorate.api.ReadResult;
import io.quorate.kv.fake.Answers;
import io.quorate.races.Planted;
import io.quorate.races.RaceTest;
import io.quorate.support.Burst;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;

class SharedReadsRaceTest {

    @RaceTest(
            @Planted(
                    in = SharedReads.class,
                    right = "Queue<Read<?>> batch; synchronized (this) {",
                    wrong = "Queue<Read<?>> batch; {"))
    void eachReadGetsAnIndexThatWasRequestedAfterIt() {
        explore(150, () -> {
            Node node = new Node();
            node.read();
            concurrently(() -> node.read(), () -> Burst.run(node::read), () -> node.engine.give());
            node.checkAllFresh();
        });
    }

    @RaceTest(
            @Planted(
                    in = SharedReads.class,
                    right = "Read<T> read = new Read<>(answer); synchronized (this) {",
                    wrong = "Read<T> read = new Read<>(answer); {"))
    void aReadThatFindsAllRequestsInFlightIsServedNext() {
        explore(20, () -> {
            Node node = new Node();
            for (int i = 0; i < 4; i++) {
                node.read();
            }
            concurrently(() -> node.read(), () -> node.engine.give());
            node.checkAllFresh();
            check(node.engine.mostOpen() == 4, "the requests in flight are limited");
        });
    }

    private static final class Node {
        final Answers engine = new Answers();
        final AtomicLong written = new AtomicLong();
        final SharedReads reads = new SharedReads(this::requestIndex, Runnable::run, () -> 0);
        final Queue<CompletableFuture<Boolean>> areFresh = new ConcurrentLinkedQueue<>();

        CompletionStage<ReadResult> requestIndex() {
            ReadResult index = ReadResult.Ready.at(written.get());
            return engine.later(() -> index);
        }

        /** Writes, and then reads. */
        void read() {
            long own = written.incrementAndGet();
            areFresh.add(reads.read(index -> ((ReadResult.Ready) index).position() >= own)
                    .toCompletableFuture());
        }

        void checkAllFresh() {
            engine.give();
            areFresh.forEach(isFresh -> check(isFresh.getNow(false), "a read sees earlier writes"));
        }
    }
}
