package io.quorate.server.route;

import static io.quorate.races.Schedules.check;
import static io.quorate.races.Schedules.concurrently;
import static io.quorate.races.Schedules.explore;

import com.google.protobuf.Message;
import io.quorate.kv.protocol.KvFailure;
import io.quorate.kv.protocol.KvMethod;
import io.quorate.kv.protocol.KvService;
import io.quorate.kv.protocol.KvSink;
import io.quorate.kv.protocol.KvStream;
import io.quorate.kv.v1.WatchReply;
import io.quorate.races.Planted;
import io.quorate.races.RaceTest;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicInteger;

class OpenCallsRaceTest {

    @RaceTest(
            @Planted(
                    in = OpenCalls.class,
                    right = "if (hasEnded) { stream.fail(",
                    wrong = "if (streams.isEmpty()) { stream.fail("))
    void streamThatOpensDuringTheEndFailsOnceAndIsCancelled() {
        explore(100, () -> {
            OpenCalls calls = new OpenCalls();
            Source source = new Source();
            Sink sink = new Sink();
            concurrently(
                    () -> calls.around(source).open(KvMethod.WATCH, KvMethod.WATCH.request(), sink),
                    () -> calls.end(0));
            check(sink.failures.get() == 1, "the stream fails once");
            check(source.running.get() == 0, "its source does not run on");
        });
    }

    private static final class Source implements KvService, KvStream {
        final AtomicInteger running = new AtomicInteger();

        @Override
        public <Q extends Message, A extends Message> CompletionStage<A> call(KvMethod<Q, A> method, Q request) {
            throw new UnsupportedOperationException();
        }

        @Override
        public <Q extends Message, A extends Message> KvStream open(KvMethod<Q, A> method, Q request, KvSink<A> sink) {
            running.set(1);
            sink.send(method.reply());
            return this;
        }

        @Override
        public void wake() {}

        @Override
        public void cancel() {
            running.set(0);
        }
    }

    private static final class Sink implements KvSink<WatchReply> {
        final AtomicInteger failures = new AtomicInteger();

        @Override
        public boolean hasRoom() {
            return true;
        }

        @Override
        public void send(WatchReply reply) {
            check(failures.get() == 0, "no reply follows the failure");
        }

        @Override
        public void end() {}

        @Override
        public void fail(KvFailure failure) {
            failures.incrementAndGet();
        }
    }
}
