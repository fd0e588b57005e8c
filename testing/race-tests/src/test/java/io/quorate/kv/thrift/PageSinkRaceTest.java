package io.quorate.kv.thrift;

import static io.quorate.races.Schedules.check;
import static io.quorate.races.Schedules.concurrently;
import static io.quorate.races.Schedules.explore;

import io.quorate.kv.fake.RecordingStream;
import io.quorate.kv.protocol.KvMethod;
import io.quorate.kv.v1.PingReply;
import io.quorate.races.Planted;
import io.quorate.races.RaceTest;
import java.util.concurrent.atomic.AtomicInteger;

class PageSinkRaceTest {

    @RaceTest(
            @Planted(
                    in = PageSink.class,
                    right = "synchronized (this) { stream = opened; finished = done; }",
                    wrong = "finished = !hasRoom(); synchronized (this) { stream = opened; }"))
    void theStreamIsCancelledAfterAtMostOneAnswer() {
        explore(150, () -> {
            AtomicInteger answers = new AtomicInteger();
            PingReply reply = KvMethod.PING.reply();
            PageSink<PingReply> sink =
                    new PageSink<>(page -> answers.incrementAndGet(), failure -> answers.incrementAndGet(), reply);
            RecordingStream stream = new RecordingStream();
            concurrently(
                    () -> sink.attach(stream),
                    () -> {
                        if (sink.hasRoom()) {
                            sink.send(reply);
                        }
                        sink.end();
                    },
                    () -> sink.cancel());
            check(stream.isCancelled && answers.get() <= 1, "cancelled, and answered at most once");
        });
    }
}
