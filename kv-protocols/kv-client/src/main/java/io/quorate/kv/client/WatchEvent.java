package io.quorate.kv.client;

import io.quorate.kv.protocol.KvFailure;
import io.quorate.kv.v1.WatchReply;
import org.jspecify.annotations.Nullable;

/**
 * A reply on a watch stream, or the failure that ended the stream.
 *
 * @param stream the stream on which it arrived
 * @param reply the reply; null if the stream has ended
 * @param failure why the stream ended; null for a reply
 */
record WatchEvent(
        WatchStream stream,
        @Nullable WatchReply reply,
        @Nullable KvFailure failure) {}
