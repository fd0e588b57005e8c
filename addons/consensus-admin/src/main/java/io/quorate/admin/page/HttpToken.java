package io.quorate.admin.page;

import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Reads the token of an HTTP request: a bearer token, or the password of basic authentication. */
final class HttpToken {

    private static final String BEARER = "Bearer ";
    private static final String BASIC = "Basic ";

    private HttpToken() {}

    /** The token in an {@code Authorization} header. A malformed header yields a token that matches no user. */
    static Optional<String> in(@Nullable String authorization) {
        if (authorization == null) {
            return Optional.empty();
        }
        if (begins(authorization, BEARER)) {
            return Optional.of(authorization.substring(BEARER.length()).strip());
        }
        return Optional.of(
                begins(authorization, BASIC)
                        ? password(authorization.substring(BASIC.length()).strip())
                        : "");
    }

    private static boolean begins(String text, String scheme) {
        return text.regionMatches(true, 0, scheme, 0, scheme.length());
    }

    /**
     * The password of HTTP Basic credentials, which is the token. The name before the colon is ignored, since the token
     * contains the user's name.
     */
    private static String password(String encoded) {
        try {
            String pair = new String(Base64.getDecoder().decode(encoded), StandardCharsets.UTF_8);
            return pair.substring(pair.indexOf(':') + 1);
        } catch (IllegalArgumentException e) {
            return "";
        }
    }
}
