package io.quorate.support.tls;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.Signature;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.security.spec.InvalidKeySpecException;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.List;
import java.util.Optional;

/** Reads certificates and their keys, in PEM or DER. Each call reads its file again. */
public final class PemFiles {

    private PemFiles() {}

    /**
     * The certificates in a file, at least one, in their order.
     *
     * @throws IllegalArgumentException if the file cannot be read or has no certificate; the message names the file
     */
    public static List<X509Certificate> certificates(Path file) {
        try {
            TlsFile content = new TlsFile(file);
            ByteArrayInputStream in = new ByteArrayInputStream(content.certificates());
            List<X509Certificate> found = CertificateFactory.getInstance("X.509").generateCertificates(in).stream()
                    .map(X509Certificate.class::cast)
                    .toList();
            if (found.isEmpty()) {
                throw unusable(file, "holds no certificate" + content.insteadOfCertificate());
            }
            return found;
        } catch (IOException | GeneralSecurityException e) {
            throw unusable(file, "cannot be read: " + e);
        }
    }

    /**
     * Reads the private key of a certificate from a file. The key must be in PKCS #8, PKCS #1 or SEC 1, without a
     * password.
     *
     * @param own the certificate
     * @param certificate the certificate's file, for the error message
     * @throws IllegalArgumentException if the file cannot be read, or if the key belongs to another certificate; the
     *     message names the file
     */
    public static PrivateKey key(Path file, X509Certificate own, Path certificate) {
        try {
            TlsFile content = new TlsFile(file);
            List<PKCS8EncodedKeySpec> keys = content.keys(own.getPublicKey());
            if (keys.isEmpty()) {
                throw unusable(file, "holds no usable private key" + content.insteadOfKey());
            }
            for (PKCS8EncodedKeySpec each : keys) {
                Optional<PrivateKey> key = keyOf(own, each);
                if (key.isPresent()) {
                    return key.get();
                }
            }
        } catch (IOException | GeneralSecurityException e) {
            throw unusable(file, "cannot be read: " + e);
        }
        throw unusable(file, "is not the key of " + certificate);
    }

    private static Optional<PrivateKey> keyOf(X509Certificate own, PKCS8EncodedKeySpec encoded)
            throws GeneralSecurityException {
        KeyFactory factory = KeyFactory.getInstance(own.getPublicKey().getAlgorithm());
        try {
            return Optional.of(factory.generatePrivate(encoded)).filter(key -> belongTogether(key, own));
        } catch (InvalidKeySpecException e) {
            // The key is for another algorithm than the certificate.
            return Optional.empty();
        }
    }

    private static boolean belongTogether(PrivateKey key, X509Certificate certificate) {
        Optional<String> algorithm = signatures(key.getAlgorithm());
        if (algorithm.isEmpty()) {
            return true;
        }
        byte[] sample = {1, 2, 3};
        try {
            Signature signer = Signature.getInstance(algorithm.get());
            signer.initSign(key);
            signer.update(sample);
            byte[] signature = signer.sign();
            // Pass the public key, not the certificate: what the certificate may be used for is
            // checked later, in the TLS handshake.
            signer.initVerify(certificate.getPublicKey());
            signer.update(sample);
            return signer.verify(signature);
        } catch (GeneralSecurityException e) {
            return false;
        }
    }

    /**
     * A signature algorithm with which a key of this kind can be tested. Empty if none is known; a wrong key is then
     * detected only in the TLS handshake.
     */
    private static Optional<String> signatures(String keyAlgorithm) {
        return switch (keyAlgorithm) {
            case "EC" -> Optional.of("SHA256withECDSA");
            case "RSA" -> Optional.of("SHA256withRSA");
            case "EdDSA" -> Optional.of("EdDSA");
            default -> Optional.empty();
        };
    }

    private static IllegalArgumentException unusable(Path file, String problem) {
        return new IllegalArgumentException("TLS file " + file + " " + problem);
    }
}
