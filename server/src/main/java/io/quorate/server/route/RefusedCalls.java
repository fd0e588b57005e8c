package io.quorate.server.route;

import com.google.protobuf.Message;
import io.quorate.kv.protocol.KvFailure;
import io.quorate.kv.protocol.KvMethod;
import io.quorate.kv.protocol.KvService;
import io.quorate.kv.protocol.KvSink;
import io.quorate.kv.protocol.KvStream;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** A service that fails every call. */
record RefusedCalls(KvFailure failure) implements KvService {
    @Override
    public <Q extends Message, A extends Message> CompletionStage<A> call(KvMethod<Q, A> method, Q request) {
        return CompletableFuture.failedStage(failure);
    }

    @Override
    public <Q extends Message, A extends Message> KvStream open(KvMethod<Q, A> method, Q request, KvSink<A> sink) {
        sink.fail(failure);
        return KvStream.NOTHING;
    }
}
