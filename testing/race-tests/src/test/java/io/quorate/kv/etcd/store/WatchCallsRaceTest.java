package io.quorate.kv.etcd.store;

import static io.quorate.races.Schedules.check;
import static io.quorate.races.Schedules.concurrently;
import static io.quorate.races.Schedules.explore;

import com.google.protobuf.ByteString;
import io.quorate.api.Bytes;
import io.quorate.kv.KvLimits;
import io.quorate.kv.ProgramCall;
import io.quorate.kv.etcd.program.Encodings;
import io.quorate.kv.etcd.program.Place;
import io.quorate.kv.etcd.program.Request;
import io.quorate.kv.etcd.program.Result;
import io.quorate.kv.etcd.v3.WatchCreateRequest;
import io.quorate.kv.etcd.v3.WatchProgressRequest;
import io.quorate.kv.etcd.v3.WatchRequest;
import io.quorate.kv.etcd.v3.WatchResponse;
import io.quorate.kv.fake.ManualLoop;
import io.quorate.kv.fake.StubNode;
import io.quorate.kv.fake.Transcript;
import io.quorate.kv.protocol.BufferLimit;
import io.quorate.kv.protocol.KvService;
import io.quorate.races.Planted;
import io.quorate.races.RaceTest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicLong;

class WatchCallsRaceTest {
    private static final Bytes KEY = Bytes.utf8("key");
    private static final WatchRequest PROGRESS = WatchRequest.newBuilder()
            .setProgressRequest(WatchProgressRequest.getDefaultInstance())
            .build();

    @RaceTest(@Planted(in = WatchFeed.class, right = "(hasJoined ? revisions.applied() : newest)", wrong = "newest"))
    void aJoiningWatcherGetsEachEventOnceWithoutATick() {
        explore(50, () -> {
            Node node = new Node();
            Client client = new Client();
            WatchStream stream = node.openWatching(client, "other");
            stream.request(create("key"));
            concurrently(() -> node.loop.runDue(), () -> node.put());
            node.loop.runDue();
            check(client.revisions.items().equals(List.of(2L)), "the event arrives once");
        });
    }

    @RaceTest(
            @Planted(
                    in = AppliedEvents.class,
                    right = "synchronized Optional<Result.Events> take(",
                    wrong = "Optional<Result.Events> take("))
    void aLiveWatcherGetsEventsInOrderAndThenItsProgress() {
        explore(20, () -> {
            Node node = new Node();
            Client client = new Client();
            WatchStream stream = node.openWatching(client, "key");
            node.put();
            concurrently(
                    () -> {
                        stream.request(PROGRESS);
                        node.loop.runDue();
                    },
                    () -> node.put());
            node.loop.runDue();
            check(client.revisions.items().equals(List.of(2L, 3L)), "each once, in order");
            check(client.progress >= 2, "the request for progress is answered");
        });
    }

    @RaceTest(@Planted(in = WatchCalls.class, right = "synchronized boolean submit(", wrong = "boolean submit("))
    void aStreamThatOpensDuringTheCloseFails() {
        explore(50, () -> {
            Node node = new Node();
            Client client = new Client();
            concurrently(() -> node.watches.open(client), () -> {
                node.watches.close();
                node.loop.runDue();
            });
            check(client.revisions.hasEnded() && node.watches.streamCount() == 0, "the stream fails");
        });
    }

    private static WatchRequest create(String key) {
        return WatchRequest.newBuilder()
                .setCreateRequest(WatchCreateRequest.newBuilder()
                        .setKey(ByteString.copyFromUtf8(key))
                        .setStartRevision(2))
                .build();
    }

    /** A node each of whose revisions after the first puts {@link #KEY}. */
    private static final class Node extends StubNode {
        final ManualLoop loop = new ManualLoop();
        final AtomicLong stored = new AtomicLong(1);
        final WatchCalls watches;

        Node() {
            Revisions revisions = new Revisions();
            revisions.observeLinearizable(Encodings.summary(1));
            BufferLimit buffers = new BufferLimit(1 << 20, () -> 0);

            Routes routes = new Routes(this, new StoreLoops(loop, loop, loop, () -> {}), revisions, buffers);
            watches = new WatchCalls(loop, routes, revisions, buffers, Duration.ofDays(1));
        }

        WatchStream openWatching(Client client, String key) {
            watches.start();
            WatchStream stream = watches.open(client);
            stream.request(create(key));
            loop.runDue();
            return stream;
        }

        void put() {
            long revision = stored.incrementAndGet();
            if (watches.table().isPresent()) {
                watches.onRows(List.of(Encodings.row(Encodings.put(KEY, revision))), row -> Optional.empty());
            }
            watches.onEvents(revision, List.of(Encodings.event(revision)));
        }

        @Override
        public KvService service() {
            return null;
        }

        @Override
        public KvLimits limits() {
            return KvLimits.DEFAULT;
        }

        @Override
        public CompletionStage<Bytes> queryLocally(ProgramCall call, QueryPool pool) {
            long newest = stored.get();
            List<Result> results = new ArrayList<>();
            for (Request request : Request.decodeAll(call.arguments().get(1))) {
                results.add(
                        request instanceof Request.Events events
                                ? read(events, newest)
                                : new Result.Done(newest, true));
            }
            return CompletableFuture.completedFuture(Encodings.reply(newest, results));
        }

        static Result read(Request.Events request, long newest) {
            List<Result.Change> changes = new ArrayList<>();
            for (long at = request.from().revision();
                    at <= newest && request.span().contains(KEY);
                    at++) {
                changes.add(new Result.Change(Encodings.put(KEY, at), Optional.empty()));
            }
            return new Result.Events(changes, Place.after(newest));
        }
    }

    private static final class Client implements WatchSink {
        final Transcript<Long> revisions = new Transcript<>();
        volatile long progress;

        @Override
        public boolean isReady() {
            return true;
        }

        @Override
        public void send(WatchResponse response) {
            response.getEventsList()
                    .forEach(event -> revisions.add(event.getKv().getModRevision()));
            if (response.getWatchId() < 0) {
                progress = response.getHeader().getRevision();
            }
        }

        @Override
        public void fail(EtcdException failure) {
            revisions.end();
        }
    }
}
