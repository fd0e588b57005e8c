package io.quorate.admin.access;

import com.google.common.hash.Hashing;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.util.Base64;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The text of a token, {@code NAME.SECRET}: the name of its user, and 256 random bits. Files of
 * users hold the SHA-256 of the whole text. A slow password hash is not needed, since random bits
 * cannot be guessed.
 */
public final class TokenText {

    private static final int SECRET_BYTES = 32;
    private static final Pattern NAME = Pattern.compile("[A-Za-z0-9_-]{1,64}");
    private static final Pattern FORM =
            Pattern.compile("(" + NAME.pattern() + ")\\.[A-Za-z0-9_-]{43}");

    private TokenText() {}

    /**
     * A new token for a user.
     *
     * @throws IllegalArgumentException if the name is not valid
     */
    public static String make(String name) {
        requireName(name);
        byte[] secret = new byte[SECRET_BYTES];
        new SecureRandom().nextBytes(secret);
        return name + "." + Base64.getUrlEncoder().withoutPadding().encodeToString(secret);
    }

    /** Whether a token can begin with this name. */
    public static boolean isName(String name) {
        return NAME.matcher(name).matches();
    }

    static void requireName(String name) {
        if (!isName(name)) {
            throw new IllegalArgumentException(
                    "a user's name has 1 to 64 letters, digits, _ and -");
        }
    }

    /** The name of the user in a token; empty if the text is not a token. */
    static Optional<String> name(String token) {
        Matcher form = FORM.matcher(token);
        return form.matches() ? Optional.of(form.group(1)) : Optional.empty();
    }

    /** Whether a text looks like a token, and must not be repeated in a message. */
    public static boolean isToken(String text) {
        return FORM.matcher(text.strip()).matches();
    }

    static byte[] hash(String token) {
        return Hashing.sha256().hashString(token, StandardCharsets.UTF_8).asBytes();
    }
}
