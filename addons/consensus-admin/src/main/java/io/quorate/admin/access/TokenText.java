package io.quorate.admin.access;

import com.google.common.hash.Hashing;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.util.Base64;
import java.util.Optional;

/**
 * The text of a token, {@code NAME.SECRET}: the name of its user, and 256 random bits. Files of users hold the SHA-256
 * of the whole text. A slow password hash is not needed, since random bits cannot be guessed.
 */
public final class TokenText {

    private static final int SECRET_BYTES = 32;
    private static final int SECRET_LETTERS = 43;
    private static final int NAME_LETTERS_MAX = 64;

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
        return !name.isEmpty() && name.length() <= NAME_LETTERS_MAX && isBase64Url(name);
    }

    /** Every call's token is checked, and a regular expression would cost more than its hash. */
    private static boolean isBase64Url(String text) {
        for (int i = 0; i < text.length(); i++) {
            char letter = text.charAt(i);
            if (letter >= 0x80 || !(Character.isLetterOrDigit(letter) || letter == '_' || letter == '-')) {
                return false;
            }
        }
        return true;
    }

    static void requireName(String name) {
        if (!isName(name)) {
            throw new IllegalArgumentException("a user's name has 1 to 64 letters, digits, _ and -");
        }
    }

    /** The name of the user in a token; empty if the text is not a token. */
    static Optional<String> name(String token) {
        int dot = token.length() - SECRET_LETTERS - 1;
        return dot >= 0 && token.charAt(dot) == '.' && isBase64Url(token.substring(dot + 1))
                ? Optional.of(token.substring(0, dot)).filter(TokenText::isName)
                : Optional.empty();
    }

    /** Whether a text looks like a token, and must not be repeated in a message. */
    public static boolean isToken(String text) {
        return name(text.strip()).isPresent();
    }

    static byte[] hash(String token) {
        return Hashing.sha256().hashString(token, StandardCharsets.UTF_8).asBytes();
    }
}
