package io.quorate.server.kv;

import com.google.protobuf.Message;
import io.quorate.api.ConsensusError;
import io.quorate.kv.protocol.KvMethod;
import io.quorate.kv.protocol.KvService;
import io.quorate.kv.protocol.KvSink;
import io.quorate.kv.protocol.KvStream;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;
import java.util.function.Function;

/**
 * A service that dispatches each call to the handler of its method, and maps the handler's failures to errors for
 * clients.
 */
public final class MethodTable implements KvService {
    private final Failures failures;
    private final Map<KvMethod<?, ?>, Function<?, ?>> calls = new HashMap<>();
    private final Map<KvMethod<?, ?>, BiFunction<?, ?, KvStream>> streams = new HashMap<>();

    /** Creates an empty table. Fill it before the first call. */
    public MethodTable(Failures failures) {
        this.failures = failures;
    }

    /** Maps failures to the errors for this table's callers. */
    public Failures failures() {
        return failures;
    }

    /** Adds the handler of a method with one reply. */
    public <Q extends Message, A extends Message> void onCall(
            KvMethod<Q, A> method, Function<Q, CompletionStage<A>> handler) {
        calls.put(method, handler);
    }

    /** Adds a handler that has its reply at once. */
    public <Q extends Message, A extends Message> void onImmediateCall(KvMethod<Q, A> method, Function<Q, A> handler) {
        onCall(method, request -> CompletableFuture.completedFuture(handler.apply(request)));
    }

    /** Adds the handler of a stream. It may throw only before it has used the sink. */
    public <Q extends Message, A extends Message> void onStream(
            KvMethod<Q, A> method, BiFunction<Q, KvSink<A>, KvStream> handler) {
        streams.put(method, handler);
    }

    // The cast is safe: each handler is stored under a method with the same request and reply
    // types.
    @SuppressWarnings("unchecked")
    @Override
    public <Q extends Message, A extends Message> CompletionStage<A> call(KvMethod<Q, A> method, Q request) {
        try {
            return ((Function<Q, CompletionStage<A>>) handler(calls, method))
                    .apply(request)
                    .exceptionallyCompose(failure -> CompletableFuture.failedStage(failures.of(failure)));
        } catch (RuntimeException e) {
            return CompletableFuture.failedStage(failures.of(e));
        }
    }

    // The cast is safe: each handler is stored under a method with the same request and reply
    // types.
    @SuppressWarnings("unchecked")
    @Override
    public <Q extends Message, A extends Message> KvStream open(KvMethod<Q, A> method, Q request, KvSink<A> sink) {
        try {
            return ((BiFunction<Q, KvSink<A>, KvStream>) handler(streams, method)).apply(request, sink);
        } catch (RuntimeException e) {
            sink.fail(failures.of(e));
            return KvStream.NOTHING;
        }
    }

    private static <H> H handler(Map<KvMethod<?, ?>, H> handlers, KvMethod<?, ?> method) {
        H handler = handlers.get(method);
        if (handler == null) {
            throw new ConsensusError.Invalid(method + " is not served here").asException();
        }
        return handler;
    }
}
