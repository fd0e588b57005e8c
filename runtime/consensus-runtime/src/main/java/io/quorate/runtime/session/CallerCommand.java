package io.quorate.runtime.session;

import io.quorate.api.Bytes;

/**
 * A command as a remote caller has sent it, unchecked. {@code SubmitRequest} in the protocol documents the fields.
 * Internal.
 *
 * @param key empty if there is none
 * @param session empty if there is none
 * @hidden
 */
public record CallerCommand(
        Bytes command, String key, String session, long sequence, long acknowledged, boolean isOrdered) {

    /** How far a sequence number may be above the acknowledged one. */
    public static final int WINDOW_SIZE = 1_024;
}
