package io.quorate.client;

import io.quorate.api.ConsensusException;
import io.quorate.api.internal.FutureFailure;
import io.quorate.client.group.ClientHost;
import io.quorate.client.group.Receiver;
import io.quorate.group.v1.QueryReply;
import io.quorate.group.v1.SubmitReply;
import io.quorate.support.observe.CallOutcome;
import io.quorate.support.observe.ObservedCall;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A call that {@link OpenCalls} counts. It decodes its reply, and completes its user's future, on a callback thread.
 *
 * @param observed null if nobody observes it
 * @param <A> the reply
 * @param <T> the user's result
 */
record RemoteCall<A, T>(
        ClientHost host,
        OpenCalls calls,
        int bytes,
        Function<A, T> decode,
        CompletableFuture<T> result,
        @Nullable ObservedCall observed)
        implements Receiver<A> {

    @Override
    public void onReply(A reply) {
        host.runCallback(() -> {
            calls.remove(bytes);
            if (observed == null) {
                complete(reply);
            } else {
                end(observed, outcomeOf(reply), () -> complete(reply));
            }
        });
    }

    private void complete(A reply) {
        try {
            result.complete(decode.apply(reply));
        } catch (Throwable e) {
            FutureFailure.fail(result, e);
        }
    }

    private static CallOutcome outcomeOf(Object reply) {
        boolean hasThrown = (reply instanceof SubmitReply submitted
                        && submitted.getResult().hasThrown())
                || (reply instanceof QueryReply queried && queried.getResult().hasThrown());
        return hasThrown ? CallOutcome.REJECTED : CallOutcome.OK;
    }

    private void end(ObservedCall call, CallOutcome outcome, Runnable completion) {
        call.end(hasGivenUp() ? CallOutcome.TIMEOUT : outcome, completion);
    }

    @Override
    public void onFailure(ConsensusException failure) {
        host.runCallback(() -> {
            calls.remove(bytes);
            if (observed == null) {
                FutureFailure.fail(result, failure);
            } else {
                end(observed, CallOutcome.ofFailure(failure), () -> FutureFailure.fail(result, failure));
            }
        });
    }

    @Override
    public boolean hasGivenUp() {
        return result.isDone();
    }
}
