package io.quorate.fuzz;

import com.google.protobuf.Message;
import io.quorate.kv.protocol.KvMethod;
import io.quorate.kv.protocol.KvService;
import io.quorate.kv.protocol.KvSink;
import io.quorate.kv.protocol.KvStream;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Answers each call with an empty reply. */
public final class EmptyService implements KvService {

    @Override
    public <Q extends Message, A extends Message> CompletionStage<A> call(KvMethod<Q, A> method, Q request) {
        return CompletableFuture.completedFuture(method.reply());
    }

    @Override
    public <Q extends Message, A extends Message> KvStream open(KvMethod<Q, A> method, Q request, KvSink<A> sink) {
        throw new AssertionError(method + " is not carried here");
    }
}
