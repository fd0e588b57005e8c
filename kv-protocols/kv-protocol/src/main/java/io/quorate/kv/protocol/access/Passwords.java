package io.quorate.kv.protocol.access;

import com.google.protobuf.ByteString;
import io.quorate.admin.v1.Secrets;
import io.quorate.api.Bytes;
import io.quorate.kv.KvErrorCode;
import io.quorate.kv.protocol.KvFailure;
import io.quorate.kv.protocol.KvToken;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.Base64;
import javax.crypto.SecretKeyFactory;
import javax.crypto.spec.PBEKeySpec;

/**
 * Hashes passwords. A slow hash turns a password into a login token, and the cluster stores that token's SHA-256. So a
 * password is slow to guess, a token is quick to check at any node, and neither can be taken from a backup.
 *
 * <p>The slow hash starts from the password's SHA-256, which is what Redis stores and exports.
 */
public final class Passwords {

    static final int SALT_BYTES = 16;
    static final int DIGEST_BYTES = 32;

    /** What OWASP recommends for PBKDF2 with HMAC-SHA512. */
    static final int ITERATIONS = 210_000;

    private static final SecureRandom RANDOM = new SecureRandom();

    private Passwords() {}

    /** The secrets of a new user, without a password or a token. */
    public static Secrets newSecrets() {
        byte[] salt = new byte[SALT_BYTES];
        RANDOM.nextBytes(salt);
        return Secrets.newBuilder()
                .setSalt(ByteString.copyFrom(salt))
                .setIterations(ITERATIONS)
                .build();
    }

    /** What {@link Secrets#getPasswordsList} holds for a password. Takes a fraction of a second. */
    public static ByteString stored(Secrets secrets, Bytes password) {
        return storedForSha256(secrets, sha256(password));
    }

    /** As {@link #stored}, for a password of which only the SHA-256 is known. */
    public static ByteString storedForSha256(Secrets secrets, Bytes sha256) {
        return digest(loginToken(secrets, sha256));
    }

    /**
     * Derives the login token from a password's SHA-256. Takes a fraction of a second.
     *
     * @throws KvFailure if the thread is interrupted
     */
    public static KvToken loginToken(Secrets secrets, Bytes sha256) {
        if (Thread.currentThread().isInterrupted()) {
            throw KvFailure.answer(
                    KvErrorCode.INVALID_OPERATION,
                    "these passwords take too long to hash; change fewer at a time",
                    false);
        }
        PBEKeySpec derivation = new PBEKeySpec(
                sha256.toHex().toCharArray(),
                secrets.getSalt().toByteArray(),
                secrets.getIterations(),
                DIGEST_BYTES * Byte.SIZE);
        try {
            byte[] key = SecretKeyFactory.getInstance("PBKDF2WithHmacSHA512")
                    .generateSecret(derivation)
                    .getEncoded();
            return KvToken.of("login." + Base64.getUrlEncoder().withoutPadding().encodeToString(key));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("this Java has no PBKDF2", e);
        }
    }

    /** What the cluster stores of a token. */
    public static ByteString digest(KvToken token) {
        return ByteString.copyFrom(sha256(Bytes.utf8(token.secret())).asByteBuffer());
    }

    public static Bytes sha256(Bytes text) {
        try {
            MessageDigest sha256 = MessageDigest.getInstance("SHA-256");
            sha256.update(text.asByteBuffer());
            return Bytes.wrap(sha256.digest());
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("this Java has no SHA-256", e);
        }
    }
}
