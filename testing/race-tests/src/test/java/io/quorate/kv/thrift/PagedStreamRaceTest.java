package io.quorate.kv.thrift;

import static io.quorate.races.Schedules.check;
import static io.quorate.races.Schedules.concurrently;
import static io.quorate.races.Schedules.explore;

import io.quorate.kv.fake.Answers;
import io.quorate.kv.fake.FakeConnection;
import io.quorate.kv.fake.Pages;
import io.quorate.kv.fake.RecordingSink;
import io.quorate.kv.protocol.KvMethod;
import io.quorate.kv.protocol.KvSink;
import io.quorate.kv.protocol.KvStream;
import io.quorate.kv.v1.RangeReply;
import io.quorate.kv.v1.RangeRequest;
import io.quorate.races.Planted;
import io.quorate.races.RaceTest;

class PagedStreamRaceTest {

    @RaceTest(@Planted(in = PagedStream.class, right = "synchronized (this) { wanted++; }", wrong = "wanted++;"))
    void eachWantedPageArrivesOnceAndInOrder() {
        explore(200, () -> {
            Answers node = new Answers();
            RecordingSink<RangeReply> sink = new RecordingSink<>();
            KvStream stream = open(node, sink);
            concurrently(
                    () -> {
                        stream.wake();
                        stream.wake();
                    },
                    () -> node.give());
            node.give();
            check(Pages.keysOf(sink.replies.items()).equals(Pages.KEYS), "each once, in order");
            check(sink.replies.hasEnded() && node.mostOpen() == 1, "one call at a time, then the end");
        });
    }

    @RaceTest(@Planted(in = PagedStream.class, right = "synchronized void cancel()", wrong = "void cancel()"))
    void aCancelledStreamFetchesNothing() {
        explore(10, () -> {
            Answers node = new Answers();
            KvStream stream = open(node, new RecordingSink<>());
            concurrently(() -> stream.cancel(), () -> node.give());
            stream.wake();
            check(!node.give(), "no further call is made");
        });
    }

    private static KvStream open(Answers node, KvSink<RangeReply> sink) {
        PagedStream<RangeRequest, RangeReply> stream = new PagedStream<>(
                new FakeConnection(request -> node.later(() -> Pages.first((RangeRequest) request))),
                KvMethod.RANGE_STREAM,
                KvMethod.RANGE_STREAM.request(),
                1,
                sink);
        stream.begin();
        return stream;
    }
}
