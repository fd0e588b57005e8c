package io.quorate.kv.protocol;

import com.google.protobuf.Message;
import java.util.concurrent.CompletionStage;

/** Handles the calls of a node's clients, whichever protocol carries them. Thread-safe; no method blocks. */
public interface KvService {

    /**
     * Handles a call that has one reply.
     *
     * @return the reply; the stage fails only with a {@link KvFailure}
     */
    <Q extends Message, A extends Message> CompletionStage<A> call(KvMethod<Q, A> method, Q request);

    /**
     * Starts a stream of replies. Unless it is cancelled, it ends with exactly one call of {@link KvSink#end} or
     * {@link KvSink#fail}.
     */
    <Q extends Message, A extends Message> KvStream open(KvMethod<Q, A> method, Q request, KvSink<A> sink);
}
