package io.quorate.client.group;

import io.quorate.api.ConsensusException;
import io.quorate.support.observe.ObservedCall;
import org.jspecify.annotations.Nullable;

/**
 * The user's side of a call. It gets exactly one outcome, on the loop.
 *
 * @param <A> the reply
 */
public interface Receiver<A> {

    void onReply(A reply);

    void onFailure(ConsensusException failure);

    /** Whether the user has given up, so that the call must not be sent any more. */
    boolean hasGivenUp();

    /** Null if nobody observes the call. */
    default @Nullable ObservedCall observed() {
        return null;
    }
}
