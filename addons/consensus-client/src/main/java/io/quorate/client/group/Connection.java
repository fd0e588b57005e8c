package io.quorate.client.group;

import com.google.protobuf.Message;
import io.quorate.group.v1.FeedReply;
import io.quorate.group.v1.FeedRequest;
import io.quorate.support.session.CallerFailure;
import java.util.concurrent.CompletableFuture;

/**
 * The connection to one client port, for all its groups. A failure is a {@link CallerFailure} if the replica has sent
 * it, and otherwise a {@link NoAnswer}. Both replies and failures arrive in a later task of the loop.
 */
public interface Connection {

    /** Receives the replies of a feed, and nothing once that is cancelled. */
    interface FeedListener {

        void onReply(FeedReply reply);

        void onFailure(RuntimeException failure);
    }

    /** An open feed. */
    interface FeedStream {

        /** Asks for one more reply. */
        void request();

        void cancel();
    }

    /**
     * Makes a call, behind the earlier ones. It has no timeout: the caller completes the future when it gives up, and
     * the call is then dropped unless it was sent.
     */
    <Q extends Message, A extends Message> CompletableFuture<A> call(PortMethod<Q, A> method, Q request);

    /** Whether a large request or reply has been seen on its way within this time. */
    boolean hasCarriedBytesWithin(long nanos);

    FeedStream follow(FeedRequest request, FeedListener listener);

    /** Fails the calls and feeds in flight, and all later ones. */
    void close();
}
