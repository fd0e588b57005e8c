package io.quorate.runtime.host;

import java.util.UUID;

/**
 * The value that a node presents as {@link io.quorate.api.Handshake#incarnation}, so that its peers know from which
 * boot an envelope comes. A token is recognizable: builds up to 0.3.0 present their storage's incarnation there, a
 * random UUID of version 4. Internal.
 *
 * @hidden
 */
public final class BootTokens {

    /** The bits that all tokens share: a constant prefix, and the UUID version 8. */
    private static final long MARK = 0x424f_4f54_0000_8000L;

    private static final long MARK_MASK = 0xffff_ffff_0000_f000L;

    private BootTokens() {}

    /** The token of the boot with this {@linkplain io.quorate.api.Storage#opening ID}. */
    public static UUID of(UUID boot) {
        long high = Long.hashCode(boot.getMostSignificantBits());
        return new UUID(MARK | (high & ~MARK_MASK), boot.getLeastSignificantBits());
    }

    /** Whether a peer's handshake had a token, and not an incarnation. */
    public static boolean isToken(UUID presented) {
        return (presented.getMostSignificantBits() & MARK_MASK) == MARK;
    }
}
