package io.quorate.runtime.host;

import io.quorate.api.Bytes;

/**
 * The prefix of the commands that {@code submit} makes. Internal; not part of the API.
 *
 * @hidden
 */
public final class SessionMark {
    public static final Bytes BYTES = Bytes.wrap(new byte[] {0, -11, 83, 117, 98, 45, -62, 113});

    private static final long BITS = BYTES.getLong(0);

    private SessionMark() {}

    public static boolean begins(Bytes bytes) {
        return bytes.size() >= Long.BYTES && bytes.getLong(0) == BITS;
    }
}
