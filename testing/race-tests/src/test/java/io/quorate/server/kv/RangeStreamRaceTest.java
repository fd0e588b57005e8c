package io.quorate.server.kv;

import static io.quorate.races.Schedules.check;
import static io.quorate.races.Schedules.concurrently;
import static io.quorate.races.Schedules.explore;

import io.quorate.api.Bytes;
import io.quorate.api.ReadMode;
import io.quorate.kv.HeldVersion;
import io.quorate.kv.KvEntry;
import io.quorate.kv.RangeQuery;
import io.quorate.kv.RangeResult;
import io.quorate.kv.fake.Answers;
import io.quorate.kv.fake.Pages;
import io.quorate.kv.fake.RecordingSink;
import io.quorate.kv.v1.RangeReply;
import io.quorate.races.Planted;
import io.quorate.races.RaceTest;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

class RangeStreamRaceTest {

    @RaceTest(
            @Planted(
                    in = RangeStream.class,
                    right = "if (ended || reading || !sink.hasRoom()) { return; } reading = true; }",
                    wrong =
                            "if (ended || reading || !sink.hasRoom()) { return; } } synchronized (this) { reading = true; }"))
    void partsArriveOnceAndInOrder() {
        explore(100, () -> {
            Scan scan = new Scan();
            concurrently(
                    () -> {
                        scan.stream.wake();
                        scan.reads.give();
                    },
                    () -> {
                        scan.stream.wake();
                        scan.stream.checkHold();
                        scan.stream.wake();
                    });
            scan.reads.give();
            check(Pages.keysOf(scan.sink.replies.items()).equals(Pages.KEYS), "each once, in order");
            check(scan.sink.replies.hasEnded() && !scan.sink.hasFailed, "the scan is complete");
            check(scan.reads.mostOpen() == 1 && scan.holds.get() == 0, "one read, and no hold left");
        });
    }

    @RaceTest(@Planted(in = RangeStream.class, right = "synchronized void cancel()", wrong = "void cancel()"))
    void aCancelledScanReleasesItsVersion() {
        explore(40, () -> {
            Scan scan = new Scan();
            scan.stream.wake();
            concurrently(() -> scan.reads.give(), () -> scan.stream.cancel());
            check(scan.holds.get() == 0, "no hold is left");
        });
    }

    @RaceTest(
            @Planted(
                    in = RangeStream.class,
                    right = "release(); synchronized (this) { reading = false; }",
                    wrong = "release(); reading = false;"))
    void aScanGoesOnWhenItsHoldExpires() {
        explore(60, () -> {
            Scan scan = new Scan();
            scan.stream.wake();
            // The version and the first part; the second is then read from the held
            // version.
            scan.reads.giveOldest();
            scan.reads.giveOldest();
            scan.nanos.set(TimeUnit.DAYS.toNanos(1));
            scan.stream.checkHold();
            concurrently(() -> scan.reads.give(), () -> scan.stream.wake());
            scan.reads.give();
            check(Pages.keysOf(scan.sink.replies.items()).equals(Pages.KEYS), "each once, in order");
            check(scan.holds.get() == 0, "no hold is left");
        });
    }

    private static final class Scan extends StubDatabase {
        final Answers reads = new Answers();
        final AtomicInteger holds = new AtomicInteger();
        final AtomicLong nanos = new AtomicLong();
        final RecordingSink<RangeReply> sink = new RecordingSink<>();
        final RangeStream stream = new RangeStream(
                this,
                RangeQuery.prefix("default", Bytes.EMPTY, 10),
                10,
                OptionalLong.empty(),
                ReadMode.LINEARIZABLE,
                sink,
                new Failures(member -> ""),
                new HoldDeadline(nanos::get, delay -> new CompletableFuture<>()),
                Runnable::run);

        @Override
        public CompletionStage<Long> readVersion(ReadMode mode) {
            return reads.later(() -> 1L);
        }

        @Override
        public CompletionStage<RangeResult> snapshotRange(RangeQuery query, long version, ReadMode mode) {
            return reads.later(() -> part(query));
        }

        @Override
        public Optional<HeldVersion> hold(long version) {
            holds.incrementAndGet();
            return Optional.of(view());
        }

        HeldVersion view() {
            return new HeldVersion() {
                @Override
                public CompletionStage<RangeResult> range(RangeQuery query) {
                    return reads.later(() -> {
                        if (holds.get() == 0) {
                            throw new IllegalStateException("the view is closed");
                        }
                        return part(query);
                    });
                }

                @Override
                public void close() {
                    holds.decrementAndGet();
                }
            };
        }

        static RangeResult part(RangeQuery query) {
            String key = Pages.firstKey(query.begin().toUtf8());
            return new RangeResult(List.of(new KvEntry(Bytes.utf8(key), Bytes.EMPTY)), Pages.hasMoreAfter(key));
        }
    }
}
