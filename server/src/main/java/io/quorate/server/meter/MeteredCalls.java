package io.quorate.server.meter;

import com.google.protobuf.Message;
import io.quorate.kv.protocol.KvFailure;
import io.quorate.kv.protocol.KvMethod;
import io.quorate.kv.protocol.KvRole;
import io.quorate.kv.protocol.KvService;
import io.quorate.kv.protocol.KvSink;
import io.quorate.kv.protocol.KvStream;
import io.quorate.kv.protocol.access.Requester;
import io.quorate.kv.protocol.meter.RequestKind;
import io.quorate.kv.protocol.meter.RequestMeter;
import io.quorate.kv.protocol.meter.RequestOutcome;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Meters the native calls of one client, with the outcomes and times that it sees.
 *
 * @param routing how this node would pass on a write now
 */
public record MeteredCalls(
        KvService target, RequestMeter meter, Supplier<Requester> sender, Supplier<Routing> routing)
        implements KvService {

    /** What a node does with a call that only the leader can serve. */
    public enum Routing {
        REDIRECTS,
        FORWARDS,
        /** It forwards to a leader of 0.3.0, which counts the call as one of its own clients. */
        FORWARDS_TO_OLD_LEADER
    }

    public static RequestKind kindOf(KvMethod<?, ?> method) {
        if (method == KvMethod.WRITE) {
            return RequestKind.WRITE;
        }
        if (method == KvMethod.LOGIN || (method.isStream() && method != KvMethod.RANGE_STREAM)) {

            return RequestKind.WAIT;
        }
        return method.needs() == KvRole.READ ? RequestKind.READ : RequestKind.OTHER;
    }

    @Override
    public <Q extends Message, A extends Message> CompletionStage<A> call(
            KvMethod<Q, A> method, Q request) {
        long startNanos = meter.nanoTime();
        Routing route = routing.get();
        return target.call(method, request)
                .whenComplete(
                        (reply, failure) ->
                                record(
                                        method,
                                        new NativeRequest(sender, request, reply),
                                        outcome(method, route, failure),
                                        startNanos));
    }

    private static RequestOutcome outcome(
            KvMethod<?, ?> method, Routing route, @Nullable Throwable failure) {
        RequestOutcome outcome =
                failure == null ? RequestOutcome.OK : RequestOutcome.of(KvFailure.of(failure));
        return switch (outcome) {
            case OK, CONFLICT, INVALID ->
                    route == Routing.FORWARDS_TO_OLD_LEADER && method == KvMethod.WRITE
                            ? RequestOutcome.FORWARDED
                            : outcome;
            // A node that forwards names the leader only if it has not reached it.
            case REDIRECTED ->
                    route == Routing.REDIRECTS || kindOf(method) == RequestKind.OTHER
                            ? outcome
                            : RequestOutcome.REFUSED;
            default -> outcome;
        };
    }

    private void record(
            KvMethod<?, ?> method, NativeRequest request, RequestOutcome outcome, long startNanos) {
        meter.command(NativeRequest.command(method, request.request()))
                .record(request, kindOf(method), outcome, "", startNanos);
    }

    @Override
    public <Q extends Message, A extends Message> KvStream open(
            KvMethod<Q, A> method, Q request, KvSink<A> sink) {
        MeteredSink<A> metered = new MeteredSink<>(method, request, sink);
        KvStream stream = target.open(method, request, metered);
        if (kindOf(method) == RequestKind.WAIT) {
            metered.recordOnce(null, null);
        }
        return stream;
    }

    /** Meters a stream up to its first reply: the client sets the pace of the rest. */
    private final class MeteredSink<A extends Message> implements KvSink<A> {
        private final KvMethod<?, A> method;
        private final Message request;
        private final KvSink<A> sink;
        private final long startNanos = meter.nanoTime();
        private final AtomicBoolean isRecorded = new AtomicBoolean();

        MeteredSink(KvMethod<?, A> method, Message request, KvSink<A> sink) {
            this.method = method;
            this.request = request;
            this.sink = sink;
        }

        void recordOnce(@Nullable A reply, @Nullable KvFailure failure) {
            if (!isRecorded.getAndSet(true)) {
                record(
                        method,
                        new NativeRequest(sender, request, reply),
                        outcome(method, Routing.REDIRECTS, failure),
                        startNanos);
            }
        }

        @Override
        public boolean hasRoom() {
            return sink.hasRoom();
        }

        @Override
        public void send(A reply) {
            recordOnce(reply, null);
            sink.send(reply);
        }

        @Override
        public void end() {
            recordOnce(null, null);
            sink.end();
        }

        @Override
        public void fail(KvFailure failure) {
            recordOnce(null, failure);
            sink.fail(failure);
        }
    }
}
