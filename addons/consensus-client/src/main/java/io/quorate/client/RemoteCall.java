package io.quorate.client;

import io.quorate.api.ConsensusException;
import io.quorate.api.internal.FutureFailure;
import io.quorate.client.group.ClientHost;
import io.quorate.client.group.Receiver;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/**
 * A call that {@link OpenCalls} counts. It decodes its reply, and completes its user's future, on a callback thread.
 *
 * @param <A> the reply
 * @param <T> the user's result
 */
record RemoteCall<A, T>(ClientHost host, OpenCalls calls, int bytes, Function<A, T> decode, CompletableFuture<T> result)
        implements Receiver<A> {

    @Override
    public void onReply(A reply) {
        host.runCallback(() -> {
            calls.remove(bytes);
            try {
                result.complete(decode.apply(reply));
            } catch (Throwable e) {
                FutureFailure.fail(result, e);
            }
        });
    }

    @Override
    public void onFailure(ConsensusException failure) {
        host.runCallback(() -> {
            calls.remove(bytes);
            FutureFailure.fail(result, failure);
        });
    }

    @Override
    public boolean hasGivenUp() {
        return result.isDone();
    }
}
