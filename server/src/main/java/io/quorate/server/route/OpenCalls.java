package io.quorate.server.route;

import com.google.common.util.concurrent.MoreExecutors;
import com.google.protobuf.Message;
import io.quorate.kv.KvErrorCode;
import io.quorate.kv.protocol.KvFailure;
import io.quorate.kv.protocol.KvMethod;
import io.quorate.kv.protocol.KvService;
import io.quorate.kv.protocol.KvSink;
import io.quorate.kv.protocol.KvStream;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;

/**
 * The native calls and streams that a replica serves, so that they can be ended while the node's ports stay open.
 * Thread-safe.
 */
final class OpenCalls {
    private static final String STOPPED = "this node no longer serves the namespace; connect again";

    private record OpenCall(KvMethod<?, ?> method, CompletableFuture<?> answer) {}

    private final Set<OpenCall> calls = ConcurrentHashMap.newKeySet();
    private final Set<OpenStream<?>> streams = ConcurrentHashMap.newKeySet();
    private volatile boolean hasEnded;

    KvService around(KvService service) {
        return new KvService() {
            @Override
            public <Q extends Message, A extends Message> CompletionStage<A> call(KvMethod<Q, A> method, Q request) {
                CompletableFuture<A> answer = new CompletableFuture<>();
                OpenCall call = new OpenCall(method, answer);
                calls.add(call);
                CompletionStage<A> served =
                        hasEnded ? CompletableFuture.failedStage(stopped(false)) : service.call(method, request);
                served.whenComplete((reply, failure) -> {
                    calls.remove(call);
                    if (failure == null) {
                        answer.complete(reply);
                    } else {
                        answer.completeExceptionally(failure);
                    }
                });
                return answer;
            }

            @Override
            public <Q extends Message, A extends Message> KvStream open(
                    KvMethod<Q, A> method, Q request, KvSink<A> sink) {
                OpenStream<A> stream = new OpenStream<>(sink);
                streams.add(stream);
                if (hasEnded) {
                    stream.fail(stopped(false));
                } else {
                    stream.source.complete(service.open(method, request, stream));
                }
                return stream;
            }
        };
    }

    private static KvFailure stopped(boolean hasBegun) {
        return KvFailure.answer(KvErrorCode.UNAVAILABLE, STOPPED, hasBegun);
    }

    /** Fails the streams and all later calls, and the running calls after a time. Blocks. */
    void end(long graceMillis) {
        hasEnded = true;
        streams.forEach(stream -> {
            stream.fail(stopped(false));
            stream.cancel();
        });
        CompletableFuture.allOf(calls.stream().map(OpenCall::answer).toArray(CompletableFuture<?>[]::new))
                .exceptionally(failure -> null)
                .completeOnTimeout(null, graceMillis, TimeUnit.MILLISECONDS)
                .join();
        calls.forEach(
                call -> call.answer().completeExceptionally(RelayedCalls.unanswered(call.method(), stopped(true))));
    }

    /** Calls its sink one thread at a time, and without a lock: a sink may call the stream. */
    private final class OpenStream<A> implements KvSink<A>, KvStream {
        final CompletableFuture<KvStream> source = new CompletableFuture<>();
        private final KvSink<A> sink;
        private final Executor inTurn = MoreExecutors.newSequentialExecutor(Runnable::run);

        OpenStream(KvSink<A> sink) {
            this.sink = sink;
        }

        @Override
        public boolean hasRoom() {
            return sink.hasRoom();
        }

        @Override
        public void send(A reply) {
            inTurn.execute(() -> {
                if (streams.contains(this)) {
                    sink.send(reply);
                }
            });
        }

        @Override
        public void end() {
            last(sink::end);
        }

        @Override
        public void fail(KvFailure failure) {
            last(() -> sink.fail(failure));
        }

        private void last(Runnable call) {
            inTurn.execute(() -> {
                if (streams.remove(this)) {
                    call.run();
                }
            });
        }

        @Override
        public void wake() {
            source.thenAccept(KvStream::wake);
        }

        @Override
        public void cancel() {
            last(() -> {});
            source.thenAccept(KvStream::cancel);
        }
    }
}
