package io.quorate.kv.client;

import static io.quorate.races.Schedules.check;
import static io.quorate.races.Schedules.concurrently;
import static io.quorate.races.Schedules.explore;

import com.google.protobuf.Message;
import io.quorate.api.ReadMode;
import io.quorate.kv.KvEntry;
import io.quorate.kv.fake.FakeConnection;
import io.quorate.kv.fake.ManualLoop;
import io.quorate.kv.fake.Pages;
import io.quorate.kv.fake.RecordingStream;
import io.quorate.kv.protocol.KvMethod;
import io.quorate.kv.protocol.KvSink;
import io.quorate.kv.protocol.KvStream;
import io.quorate.kv.v1.RangeReply;
import io.quorate.kv.v1.RangeRequest;
import io.quorate.races.Planted;
import io.quorate.races.RaceTest;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;

class ScanPagesRaceTest {

    @RaceTest(
            @Planted(
                    in = ScanPages.class,
                    right = "waiting = null; synchronized (this) {",
                    wrong = "waiting = null; {"))
    void eachPageArrivesOnceAlthoughAStreamFails() {
        explore(40, () -> {
            Scan scan = new Scan();
            scan.takePage();
            concurrently(
                    () -> scan.network.runDue(),
                    () -> {
                        scan.takePage();
                        scan.pages.version();
                        scan.pages.hasMore();
                    },
                    () -> scan.cluster.endBackoff());
            for (int i = 0; i < 2 * Pages.KEYS.size(); i++) {
                scan.network.runDue();
                scan.cluster.endBackoff();
                scan.takePage();
            }
            check(scan.keys.equals(Pages.KEYS), "each once, in order");
            check(scan.streams.size() == 2, "one stream replaces the failed one");
        });
    }

    @RaceTest(
            @Planted(
                    in = ScanStream.class,
                    right = "synchronized (this) { opened = handle; isCancelled = cancelled;",
                    wrong = "synchronized (this) { isCancelled = cancelled; } synchronized (this) { opened = handle;"))
    void aCloseEndsTheWaitAndTheStream() {
        explore(200, () -> {
            Scan scan = new Scan();
            concurrently(() -> scan.takePage(), () -> scan.pages.end(Calls.closedException()));
            check(scan.next.isCompletedExceptionally(), "the wait ends");
            check(scan.streams.stream().allMatch(stream -> stream.isCancelled), "no stream stays open");
        });
    }

    @RaceTest(
            @Planted(
                    in = ScanStream.class,
                    right = "current = opened; wanted++; }",
                    wrong = "current = opened; } synchronized (this) { wanted++; }"))
    void pagesThatAreWantedBeforeTheStreamIsOpenAreRequested() {
        explore(60, () -> {
            ScanStream stream = new ScanStream(null, "");
            RecordingStream handle = new RecordingStream();
            concurrently(() -> stream.attach(handle), () -> stream.requestPage());
            check(handle.wakes.get() == 1, "the page is requested once");
        });
    }

    /** A scan whose first stream fails after one page. */
    private static final class Scan {
        final ManualLoop network = new ManualLoop();
        final Queue<Served> streams = new ConcurrentLinkedQueue<>();
        final FakeCluster cluster = new FakeCluster(() -> new FakeConnection(
                request -> CompletableFuture.completedFuture(KvMethod.READ_VERSION.reply()), this::open));
        final ScanPages pages = new ScanPages(
                cluster.calls, KvMethod.RANGE_STREAM.request(), ReadMode.LINEARIZABLE, TimeUnit.SECONDS.toNanos(1));
        final List<String> keys = new ArrayList<>();
        CompletableFuture<List<KvEntry>> next = CompletableFuture.completedFuture(List.of());

        /** Asks for the next page, if the last one has arrived. */
        void takePage() {
            if (next.isDone()) {
                next.join().forEach(entry -> keys.add(entry.key().toUtf8()));
                next = pages.next();
            }
        }

        private KvStream open(Message request, int replies, KvSink<Message> sink) {
            Served stream = new Served(network, (RangeRequest) request, sink, streams.isEmpty());
            streams.add(stream);
            for (int i = 0; i < replies; i++) {
                stream.wake();
            }
            return stream;
        }
    }

    private static final class Served implements KvStream {
        private final Executor network;
        private final KvSink<Message> sink;
        private final boolean fails;
        private Optional<RangeRequest> rest;
        volatile boolean isCancelled;

        Served(Executor network, RangeRequest request, KvSink<Message> sink, boolean fails) {
            this.network = network;
            this.rest = Optional.of(request);
            this.sink = sink;
            this.fails = fails;
        }

        @Override
        public void wake() {
            network.execute(() -> rest.ifPresent(this::send));
        }

        private void send(RangeRequest request) {
            RangeReply page = Pages.first(request);
            rest = fails ? Optional.empty() : KvMethod.RANGE_STREAM.next(request, page);
            sink.send(page);
            if (rest.isEmpty()) {
                sink.end();
            }
        }

        @Override
        public void cancel() {
            isCancelled = true;
        }
    }
}
