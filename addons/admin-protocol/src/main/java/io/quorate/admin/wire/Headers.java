package io.quorate.admin.wire;

import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The headers of gRPC in which a caller's token and a node's error travel. */
public final class Headers {

    public static final String AUTHORIZATION = "authorization";

    /** The header with the cluster that a call is meant for. */
    public static final String CLUSTER = "quorate-cluster";

    /** The trailer with the {@code ErrorDetail} of a failed call. */
    public static final String ERROR = "quorate-error-bin";

    private static final String BEARER = "Bearer ";

    private Headers() {}

    /** The value of {@link #AUTHORIZATION} that shows a token. */
    public static String bearer(String token) {
        return BEARER + token;
    }

    /**
     * The token in a value of {@link #AUTHORIZATION}. Another scheme yields an invalid token. A blank token counts as
     * absent, since clients that have no token may still send the header.
     */
    public static Optional<String> token(@Nullable String text) {
        if (text == null || text.isBlank() || text.strip().equalsIgnoreCase(BEARER.strip())) {
            return Optional.empty();
        }
        boolean known = text.regionMatches(true, 0, BEARER, 0, BEARER.length());
        return Optional.of(known ? text.substring(BEARER.length()) : "");
    }
}
