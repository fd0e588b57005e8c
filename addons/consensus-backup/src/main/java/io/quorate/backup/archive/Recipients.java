package io.quorate.backup.archive;

import com.exceptionfactory.jagged.RecipientStanzaWriter;
import com.exceptionfactory.jagged.framework.stream.StandardEncryptingChannelFactory;
import com.exceptionfactory.jagged.x25519.X25519RecipientStanzaWriterFactory;
import io.quorate.api.Bytes;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;

/** The public keys to which objects are encrypted, in the format of age. Thread-safe. */
public final class Recipients {
    private static final int OVERHEAD_BYTES = 4 << 10;

    private static final int FINGERPRINT_DIGITS = 16;

    /** Such a key of age names its kind between two ones; the data of a key has no digit 1. */
    private static final Pattern OTHER_KIND = Pattern.compile("^(ssh-|age1[a-z]{2,12}1.{58})");

    private final List<String> keys;

    private Recipients(List<String> keys) {
        this.keys = keys;
    }

    /**
     * Reads keys that commas or white space separate.
     *
     * @throws IllegalArgumentException with a phrase that follows the setting's name. It never repeats a key, which may
     *     be a secret one
     */
    public static Recipients parse(String text) {
        List<String> keys = Pattern.compile("[,\\s\\h]+")
                .splitAsStream(text)
                .filter(key -> !key.isEmpty())
                .distinct()
                .sorted()
                .toList();
        if (keys.isEmpty()) {
            throw new IllegalArgumentException(
                    "must have the public key to which backups are encrypted; 'quorate cluster backup keygen FILE' makes one");
        }
        if (keys.stream().anyMatch(key -> key.toUpperCase(Locale.ROOT).startsWith(Identities.PREFIX))) {
            throw new IllegalArgumentException(
                    "has a secret key, which no node should hold; give the public one, which begins with age1");
        }
        if (keys.stream().anyMatch(OTHER_KIND.asPredicate())) {
            throw new IllegalArgumentException(
                    "has a post-quantum, SSH or plugin key, but backups take only X25519 keys of age; 'quorate cluster backup keygen FILE' makes one");
        }
        try {
            new Recipients(keys).writers();
        } catch (GeneralSecurityException | IllegalArgumentException e) {
            throw new IllegalArgumentException(
                    "must be public X25519 keys of age, each age1 and 58 more characters; one is cut or mistyped", e);
        }
        return new Recipients(keys);
    }

    /** Sorted. */
    public List<String> keys() {
        return keys;
    }

    /** Tells these keys from others, without giving away what a forger of objects would need. */
    public String fingerprint() {
        return Sha256.of(toString().getBytes(StandardCharsets.UTF_8)).substring(0, FINGERPRINT_DIGITS);
    }

    private List<RecipientStanzaWriter> writers() throws GeneralSecurityException {
        List<RecipientStanzaWriter> writers = new ArrayList<>();
        for (String key : keys) {
            writers.add(X25519RecipientStanzaWriterFactory.newRecipientStanzaWriter(key));
        }
        return writers;
    }

    byte[] encrypt(Bytes content) throws IOException {
        ByteArrayOutputStream encrypted = new ByteArrayOutputStream(content.size() + OVERHEAD_BYTES);
        try (OutputStream out = Channels.newOutputStream(new StandardEncryptingChannelFactory()
                .newEncryptingChannel(Channels.newChannel(encrypted), writers()))) {
            content.writeTo(out);
        } catch (GeneralSecurityException e) {
            throw new IOException("a backup cannot be encrypted: " + e.getMessage(), e);
        }
        return encrypted.toByteArray();
    }

    @Override
    public String toString() {
        return String.join(",", keys);
    }
}
