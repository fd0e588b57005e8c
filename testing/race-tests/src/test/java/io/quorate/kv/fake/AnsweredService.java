package io.quorate.kv.fake;

import com.google.protobuf.Message;
import io.quorate.kv.protocol.KvMethod;
import io.quorate.kv.protocol.KvService;
import io.quorate.kv.protocol.KvSink;
import io.quorate.kv.protocol.KvStream;
import java.util.concurrent.CompletionStage;

/** Gives each call an empty reply, once {@code answers} are given. It has no streams. */
public record AnsweredService(Answers answers) implements KvService {

    @Override
    public <Q extends Message, A extends Message> CompletionStage<A> call(KvMethod<Q, A> method, Q request) {
        return answers.later(method::reply);
    }

    @Override
    public <Q extends Message, A extends Message> KvStream open(KvMethod<Q, A> method, Q request, KvSink<A> sink) {
        throw new UnsupportedOperationException();
    }
}
