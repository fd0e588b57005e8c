package io.quorate.server.route;

import static io.quorate.races.Schedules.check;
import static io.quorate.races.Schedules.concurrently;
import static io.quorate.races.Schedules.explore;

import com.google.protobuf.Message;
import io.quorate.kv.fake.ManualLoop;
import io.quorate.kv.fake.RecordingSink;
import io.quorate.kv.protocol.FrontEndContext;
import io.quorate.kv.protocol.KvCaller;
import io.quorate.kv.protocol.KvFrontEnd;
import io.quorate.kv.protocol.KvMethod;
import io.quorate.kv.protocol.KvService;
import io.quorate.kv.protocol.KvSink;
import io.quorate.kv.protocol.KvStream;
import io.quorate.kv.protocol.namespace.NamespaceFrontEnd;
import io.quorate.kv.protocol.namespace.SharedFrontEnd;
import io.quorate.kv.protocol.namespace.Tunnel;
import io.quorate.kv.v1.WatchReply;
import io.quorate.races.Planted;
import io.quorate.races.RaceTest;
import io.quorate.races.Schedules.Action;
import java.util.concurrent.CompletionStage;

class ServedReplicaRaceTest {

    private static final KvCaller CALLER = KvCaller.ofPeer(null, null);

    @RaceTest({
        @Planted(in = ServedReplica.class, right = "Optional.of(open.around(", wrong = "Optional.of(calls.around("),
        @Planted(
                in = ServedReplica.class,
                right = "isServing = false; part = Optional.empty(); if (!isClosed) { calls = new OpenCalls(); }",
                wrong = "part = Optional.empty(); if (!isClosed) { calls = new OpenCalls(); } isServing = false;")
    })
    void streamThatOpensWhileTheServingEndsIsEnded() {
        explore(200, () -> {
            Source source = new Source();
            ServedReplica replica = replica(new Part(), source);
            replica.serveClients(true);
            RecordingSink<WatchReply> sink = new RecordingSink<>();
            concurrently(
                    () -> replica.servedIfServing(CALLER, KvMethod.WATCH, () -> false)
                            .ifPresentOrElse(service -> watch(service, sink), sink::end),
                    () -> replica.serveClients(false));
            check(sink.replies.hasEnded(), "the stream is refused or ended");
            check(!source.isRunning, "its source does not run on");
        });
    }

    @RaceTest(
            @Planted(
                    in = OpenCalls.class,
                    right = "MoreExecutors.newSequentialExecutor(Runnable::run)",
                    wrong = "Runnable::run"))
    void streamThatEndsDuringTheCloseEndsOnceAndAfterItsReplies() {
        explore(60, () -> {
            Source source = new Source();
            ServedReplica replica = replica(new Part(), source);
            replica.serveClients(true);
            RecordingSink<WatchReply> sink = new RecordingSink<>();
            watch(replica.servedTo(CALLER, KvMethod.WATCH), sink);
            concurrently(source.replyAndEnd, replica::close);
            check(sink.replies.hasEnded(), "the stream ends");
        });
    }

    @RaceTest(
            @Planted(
                    in = ServedReplica.class,
                    right = "synchronized (health) { setServing(takesWrites); }",
                    wrong = "setServing(takesWrites);"))
    void healthThatChangesWhileTheServingBeginsIsNotLost() {
        explore(80, () -> {
            Part part = new Part();
            ServedReplica replica = replica(part, new Source());
            replica.setServing(true);
            concurrently(() -> replica.serveClients(true), () -> replica.setServing(false));
            check(!replica.takesWrites() && !part.isHealthy, "the latest report counts");
        });
    }

    private static ServedReplica replica(Part part, Source source) {
        return new ServedReplica(
                "orders", new SharedPort(part), new FrontEndContext("localhost:0", 1, source), new ManualLoop());
    }

    private static void watch(KvService service, KvSink<WatchReply> sink) {
        service.open(KvMethod.WATCH, KvMethod.WATCH.request(), sink);
    }

    private static final class Source implements KvService, KvStream {
        volatile boolean isRunning;
        volatile Action replyAndEnd;

        @Override
        public <Q extends Message, A extends Message> CompletionStage<A> call(KvMethod<Q, A> method, Q request) {
            throw new UnsupportedOperationException();
        }

        @Override
        public <Q extends Message, A extends Message> KvStream open(KvMethod<Q, A> method, Q request, KvSink<A> sink) {
            isRunning = true;
            replyAndEnd = () -> {
                sink.send(method.reply());
                sink.end();
            };
            return this;
        }

        @Override
        public void wake() {}

        @Override
        public void cancel() {
            isRunning = false;
        }
    }

    private abstract static class Unbound implements KvFrontEnd {

        @Override
        public String address() {
            return "";
        }

        @Override
        public void kill() {}

        @Override
        public void close() {}
    }

    private static final class SharedPort extends Unbound implements SharedFrontEnd {
        private final Part part;

        SharedPort(Part part) {
            this.part = part;
        }

        @Override
        public NamespaceFrontEnd add(String namespace, FrontEndContext context) {
            return part;
        }

        @Override
        public Port listen(String namespace, String address) {
            throw new UnsupportedOperationException();
        }
    }

    private static final class Part extends Unbound implements NamespaceFrontEnd {
        volatile boolean isHealthy = true;

        @Override
        public void setServing(boolean serving) {
            isHealthy = serving;
        }

        @Override
        public void accept(Tunnel tunnel, KvCaller caller) {
            throw new UnsupportedOperationException();
        }
    }
}
