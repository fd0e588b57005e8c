package io.quorate.server.meter;

import com.google.protobuf.Message;
import io.quorate.admin.wire.Role;
import io.quorate.kv.protocol.KvFailure;
import io.quorate.kv.protocol.KvMethod;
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
 * @param forwards whether this node forwards a call that only the leader can serve
 */
public record MeteredCalls(KvService target, RequestMeter meter, Supplier<Requester> sender, boolean forwards)
        implements KvService {

    public static RequestKind kindOf(KvMethod<?, ?> method) {
        if (method == KvMethod.WRITE) {
            return RequestKind.WRITE;
        }
        if (method == KvMethod.LOGIN || (method.isStream() && method != KvMethod.RANGE_STREAM)) {

            return RequestKind.WAIT;
        }
        return method.needs() == Role.READ ? RequestKind.READ : RequestKind.OTHER;
    }

    @Override
    public <Q extends Message, A extends Message> CompletionStage<A> call(KvMethod<Q, A> method, Q request) {
        long startNanos = meter.nanoTime();
        return target.call(method, request)
                .whenComplete((reply, failure) -> record(
                        method,
                        new NativeRequest(sender, request, reply),
                        outcome(method, forwards, failure),
                        startNanos));
    }

    private static RequestOutcome outcome(KvMethod<?, ?> method, boolean forwards, @Nullable Throwable failure) {
        RequestOutcome outcome = failure == null ? RequestOutcome.OK : RequestOutcome.of(KvFailure.of(failure));
        // A node that forwards names the leader only if it has not reached it.
        return outcome == RequestOutcome.REDIRECTED && forwards && kindOf(method) != RequestKind.OTHER
                ? RequestOutcome.REFUSED
                : outcome;
    }

    private void record(KvMethod<?, ?> method, NativeRequest request, RequestOutcome outcome, long startNanos) {
        meter.command(NativeRequest.command(method, request.request()))
                .record(request, kindOf(method), outcome, "", startNanos);
    }

    @Override
    public <Q extends Message, A extends Message> KvStream open(KvMethod<Q, A> method, Q request, KvSink<A> sink) {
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
                record(method, new NativeRequest(sender, request, reply), outcome(method, false, failure), startNanos);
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
