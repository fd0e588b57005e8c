package io.quorate.runtime.session;

import io.quorate.api.ConsensusError;
import java.util.HexFormat;
import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The texts by which remote callers name their sessions: a random number, and the position of the opening. With the
 * user, they give the {@linkplain CallerIds#session ID}. Thread-safe.
 */
final class SessionTickets {

    private static final Pattern TEXT = Pattern.compile("s([0-9a-f]{16})([0-9a-f]{16})");

    private static final int CACHED_MAX = 32;

    private record Known(String user, String ticket, long session) {}

    /** Saves each command two hashes. */
    private final AtomicReferenceArray<@Nullable Known> recent = new AtomicReferenceArray<>(CACHED_MAX);

    static String of(long nonce, long position) {
        return "s" + HexFormat.of().toHexDigits(nonce) + HexFormat.of().toHexDigits(position);
    }

    /** @throws io.quorate.api.ConsensusException if the text is no ticket */
    long sessionOf(String user, String ticket) {
        int index = Math.floorMod(ticket.hashCode(), CACHED_MAX);
        Known known = recent.get(index);
        if (known != null && known.ticket.equals(ticket) && known.user.equals(user)) {
            return known.session;
        }
        Matcher parts = TEXT.matcher(ticket);
        if (!parts.matches()) {
            throw new ConsensusError.Invalid("the session is not a text that OpenSession returns").asException();
        }
        long session = CallerIds.session(
                CallerIds.tag(user, HexFormat.fromHexDigitsToLong(parts.group(1))),
                HexFormat.fromHexDigitsToLong(parts.group(2)));
        recent.set(index, new Known(user, ticket, session));
        return session;
    }
}
