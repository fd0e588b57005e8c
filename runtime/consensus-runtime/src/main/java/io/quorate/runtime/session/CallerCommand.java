package io.quorate.runtime.session;

import io.quorate.api.Bytes;
import io.quorate.support.observe.ObservedCall;
import org.jspecify.annotations.Nullable;

/**
 * A command as a remote caller has sent it, unchecked. {@code SubmitRequest} in the protocol documents the fields.
 * Internal.
 *
 * @param key empty if there is none
 * @param session empty if there is none
 * @param observed null unless the call is traced
 * @hidden
 */
public record CallerCommand(
        Bytes command,
        String key,
        String session,
        long sequence,
        long acknowledged,
        boolean isOrdered,
        @Nullable ObservedCall observed) {

    /** How far a sequence number may be above the acknowledged one. */
    public static final int WINDOW_SIZE = 1_024;

    /** A command without a trace. */
    public CallerCommand(
            Bytes command, String key, String session, long sequence, long acknowledged, boolean isOrdered) {
        this(command, key, session, sequence, acknowledged, isOrdered, null);
    }
}
