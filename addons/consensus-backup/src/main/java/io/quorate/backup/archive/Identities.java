package io.quorate.backup.archive;

import com.exceptionfactory.jagged.RecipientStanzaReader;
import com.exceptionfactory.jagged.UnsupportedRecipientStanzaException;
import com.exceptionfactory.jagged.framework.stream.StandardDecryptingChannelFactory;
import com.exceptionfactory.jagged.x25519.X25519KeyPairGenerator;
import com.exceptionfactory.jagged.x25519.X25519RecipientStanzaReaderFactory;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.Channels;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/** The secret keys that decrypt objects, as in an identity file of age. Thread-safe. */
public final class Identities {
    static final String PREFIX = "AGE-SECRET-KEY-";

    /** Finds keys whatever surrounds them, such as comments or a byte order mark. */
    private static final Pattern KEY = Pattern.compile("(?m)^[^#\\n]*?(" + PREFIX + "1[0-9A-Z]*)");

    private static final int FILE_BYTES_MAX = 1 << 20;

    /**
     * A new key.
     *
     * @param recipient its public half
     * @param identityFile the text of a file with its secret half
     */
    public record NewKey(String recipient, String identityFile) {
        @Override
        public String toString() {
            return recipient;
        }
    }

    private final List<String> keys;

    private Identities(List<String> keys) {
        this.keys = keys;
    }

    public static NewKey generate() {
        try {
            KeyPair pair = new X25519KeyPairGenerator().generateKeyPair();
            String recipient = pair.getPublic().toString();
            return new NewKey(recipient, "# public key: " + recipient + "\n" + pair.getPrivate() + "\n");
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("this Java has no X25519", e);
        }
    }

    /**
     * Reads identity files.
     *
     * @throws IOException if one has no key, or a malformed one
     */
    public static Identities read(List<Path> files) throws IOException {
        List<String> keys = new ArrayList<>();
        for (Path file : files) {
            keys.addAll(keysIn(file));
        }
        return new Identities(keys);
    }

    private static List<String> keysIn(Path file) throws IOException {
        String text;
        try (InputStream in = Files.newInputStream(file)) {
            // Without its zero bytes, ASCII in UTF-16 reads like ASCII.
            text = new String(in.readNBytes(FILE_BYTES_MAX), StandardCharsets.ISO_8859_1).replace("\0", "");
        }
        List<String> keys = KEY.matcher(text).results().map(key -> key.group(1)).toList();
        if (keys.isEmpty() && (text.contains(PREFIX + "PQ-") || text.contains("AGE-PLUGIN-"))) {
            throw new IOException(
                    file
                            + " has a post-quantum or plugin key, but backups are encrypted to X25519 keys of age; give the secret key of one of their recipients");
        }
        if (keys.isEmpty()) {
            throw new IOException(file
                    + " has no secret key: a line must begin with "
                    + PREFIX
                    + ". If a passphrase protects it, decrypt it with age first");
        }
        try {
            new Identities(keys).readers();
        } catch (GeneralSecurityException | IllegalArgumentException e) {
            throw new IOException(file + " has a secret key that is cut or mistyped");
        }
        return keys;
    }

    private List<RecipientStanzaReader> readers() throws GeneralSecurityException {
        List<RecipientStanzaReader> readers = new ArrayList<>();
        for (String key : keys) {
            readers.add(X25519RecipientStanzaReaderFactory.newRecipientStanzaReader(key));
        }
        return readers;
    }

    /** @param object its name, for messages */
    byte[] decrypt(String object, byte[] encrypted) throws DamagedObjectException {
        try (InputStream in = Channels.newInputStream(new StandardDecryptingChannelFactory()
                .newDecryptingChannel(Channels.newChannel(new ByteArrayInputStream(encrypted)), readers()))) {
            return in.readAllBytes();
        } catch (UnsupportedRecipientStanzaException e) {
            throw new DamagedObjectException(object, "is encrypted to another key than the given one, or was changed");
        } catch (GeneralSecurityException | IOException | RuntimeException e) {
            throw new DamagedObjectException(object, "was cut or changed");
        }
    }
}
