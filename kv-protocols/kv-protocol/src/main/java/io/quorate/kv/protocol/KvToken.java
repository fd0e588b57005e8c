package io.quorate.kv.protocol;

import io.quorate.api.internal.TypedText;
import io.quorate.support.SavedText;
import java.io.IOException;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** A secret that identifies a caller. {@link #toString} hides it. */
public final class KvToken {

    /** The maximum length of a token. */
    public static final int LETTERS_MAX = 512;

    private static final Pattern FORM = Pattern.compile("[!-~]{1," + LETTERS_MAX + "}");

    private final String secret;

    /** The file from which the token was read; null if there is none. */
    private final @Nullable Path file;

    private KvToken(String secret, @Nullable Path file) {
        this.secret = secret;
        this.file = file;
    }

    /**
     * Creates a token, and checks its form.
     *
     * @param secret 1 to {@value #LETTERS_MAX} visible ASCII characters
     * @throws IllegalArgumentException if the secret has another form; the message does not contain it
     */
    public static KvToken of(String secret) {
        if (!FORM.matcher(secret).matches()) {
            throw new IllegalArgumentException("a token has 1 to " + LETTERS_MAX + " visible letters, and no spaces");
        }
        return new KvToken(secret, null);
    }

    /** Wraps the text that a caller sent as its token, without checking its form. */
    public static KvToken shown(String text) {
        return new KvToken(text, null);
    }

    /**
     * Reads a token from a file that contains only the token and white space. A client reads the file again when a node
     * refuses the token, so the token can be rotated while the client runs.
     *
     * @throws IllegalArgumentException if the file holds no valid token; the message names the file
     */
    public static KvToken read(Path file) {
        try {
            if (Files.size(file) > 4 * LETTERS_MAX) {
                throw new IllegalArgumentException("token file " + file + " holds no token");
            }
            return new KvToken(of(TypedText.stripped(SavedText.read(file))).secret, file);
        } catch (CharacterCodingException e) {
            throw new IllegalArgumentException("token file " + file + " holds no token", e);
        } catch (NoSuchFileException e) {
            throw new IllegalArgumentException("token file " + file + " does not exist", e);
        } catch (IOException e) {
            throw new IllegalArgumentException("token file " + file + " cannot be read: " + e, e);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException("token file " + file + " holds no token", e);
        }
    }

    boolean isFromFile() {
        return file != null;
    }

    /** Reads the token's file again. Returns this token if there is no file, or the file holds no token. */
    KvToken reread() {
        try {
            return file == null ? this : read(file);
        } catch (IllegalArgumentException beingReplaced) {
            return this;
        }
    }

    /** The token itself. Send and compare it, but never log or display it. */
    public String secret() {
        return secret;
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof KvToken token && MessageDigest.isEqual(bytes(secret), bytes(token.secret));
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    @Override
    public int hashCode() {
        return secret.hashCode();
    }

    @Override
    public String toString() {
        return "***";
    }
}
