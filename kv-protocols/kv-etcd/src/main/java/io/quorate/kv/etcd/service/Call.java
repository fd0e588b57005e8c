package io.quorate.kv.etcd.service;

import com.google.protobuf.Message;
import io.quorate.kv.etcd.store.EtcdException;
import io.quorate.kv.etcd.store.SpooledReply;
import io.quorate.kv.protocol.KvCaller;
import io.quorate.kv.protocol.KvToken;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A client's call, independent of whether it arrived over gRPC or JSON. {@link #send}, {@link #complete} and
 * {@link #fail} may be called on any thread, but by one at a time; the other methods are thread-safe. None blocks.
 */
public interface Call {

    KvCaller caller();

    /** Whether the client wants the call to fail while the node has no leader. */
    boolean requiresLeader();

    /** Whether the call has ended, was cancelled, has lost its connection or is past its deadline. */
    boolean hasGivenUp();

    /** The time until the call's deadline; empty if it has none. */
    default Optional<Duration> timeLeft() {
        return Optional.empty();
    }

    /** Allows the client to send this many more requests. Only for client-streaming methods. */
    void request(int count);

    /** Whether the client has read nearly all replies. */
    boolean isReady();

    /** Sends a reply. Returns false instead if the memory for unread replies is used up. */
    boolean send(Message reply);

    /**
     * As {@link #send(Message)}, for a reply with lists in the spool. If it returns true, the call closes
     * {@code spooled} once it needs it no longer.
     */
    boolean sendSpooled(Message reply, SpooledReply spooled);

    /** Sends a reply of either kind. The call closes {@code spooled}. */
    default boolean send(Message reply, SpooledReply spooled) {
        if (spooled.isEmpty()) {
            return send(reply);
        }
        boolean isSent = sendSpooled(reply, spooled);
        if (!isSent) {
            spooled.close();
        }
        return isSent;
    }

    void complete();

    void fail(EtcdException error);

    /**
     * Returns {@code peer} with the token of one call attached, or unchanged if the call has none. Clients send the
     * token in the token header or the authorization header, with or without the prefix {@code Bearer}.
     */
    static KvCaller withToken(KvCaller peer, @Nullable String token, @Nullable String authorization) {
        String text = token == null || token.isEmpty() ? authorization : token;
        if (text == null || text.isEmpty()) {
            return peer;
        }
        String scheme = "Bearer ";
        boolean hasScheme = text.regionMatches(true, 0, scheme, 0, scheme.length());
        return peer.withToken(Optional.of(KvToken.shown(hasScheme ? text.substring(scheme.length()) : text)));
    }
}
