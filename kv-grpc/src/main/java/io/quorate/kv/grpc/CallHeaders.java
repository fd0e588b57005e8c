package io.quorate.kv.grpc;

import io.grpc.Metadata;
import io.quorate.kv.protocol.KvSecurity;
import io.quorate.kv.protocol.KvToken;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The headers of each call: a bearer token in {@code authorization}, and {@code quorate-forwarded}
 * if the node must not forward the call, because the sender is itself a forwarding node or follows
 * redirects to the leader. A node also names its history, in {@code quorate-history}.
 */
final class CallHeaders {

    private static final String BEARER = "Bearer ";

    private static final Metadata.Key<String> AUTHORIZATION =
            Metadata.Key.of("authorization", Metadata.ASCII_STRING_MARSHALLER);
    private static final Metadata.Key<String> FORWARDED =
            Metadata.Key.of("quorate-forwarded", Metadata.ASCII_STRING_MARSHALLER);
    private static final Metadata.Key<String> HISTORY =
            Metadata.Key.of("quorate-history", Metadata.ASCII_STRING_MARSHALLER);

    private CallHeaders() {}

    /** The headers of a client's calls. */
    static Metadata of(KvSecurity security, String endpoint) {
        Metadata headers = new Metadata();
        security.tokenAt(endpoint)
                .ifPresent(token -> headers.put(AUTHORIZATION, BEARER + token.secret()));
        if (security.forwards()) {
            headers.put(FORWARDED, "1");
        }
        security.history().ifPresent(id -> headers.put(HISTORY, id));
        return headers;
    }

    /**
     * The bearer token in the headers. A header of another scheme yields an invalid token. A blank
     * token counts as absent, since clients that have no token may still send the header.
     */
    static Optional<KvToken> token(Metadata headers) {
        @Nullable String text = headers.get(AUTHORIZATION);
        if (text == null || text.isBlank() || text.strip().equalsIgnoreCase(BEARER.strip())) {
            return Optional.empty();
        }
        boolean known = text.regionMatches(true, 0, BEARER, 0, BEARER.length());
        return Optional.of(KvToken.shown(known ? text.substring(BEARER.length()) : ""));
    }

    static boolean isForwarded(Metadata headers) {
        return headers.containsKey(FORWARDED);
    }

    static Optional<String> history(Metadata headers) {
        return Optional.ofNullable(headers.get(HISTORY));
    }
}
