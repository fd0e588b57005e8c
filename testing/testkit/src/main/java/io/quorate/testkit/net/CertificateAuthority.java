package io.quorate.testkit.net;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.SecureRandom;
import java.security.spec.ECGenParameterSpec;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Date;
import java.util.List;
import org.bouncycastle.asn1.ASN1Encodable;
import org.bouncycastle.asn1.ASN1ObjectIdentifier;
import org.bouncycastle.asn1.DERUTF8String;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x500.X500NameBuilder;
import org.bouncycastle.asn1.x500.style.BCStyle;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.ExtendedKeyUsage;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.bouncycastle.cert.X509CertificateHolder;
import org.bouncycastle.cert.X509v3CertificateBuilder;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.openssl.jcajce.JcaPEMWriter;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;
import org.bouncycastle.util.io.pem.PemObject;

/**
 * A certificate authority for tests. Its certificates are for this machine, use the curve P-256 and are valid for a
 * year, or as {@link #validFor} sets.
 */
public final class CertificateAuthority {

    /**
     * A certificate and its key.
     *
     * @param certificate a PEM file with the certificate alone
     * @param key a PEM file with the key in PKCS #8
     */
    public record Issued(Path certificate, Path key) {}

    private final X500Name subject;
    private final KeyPair keys = newKeys();
    private final X509CertificateHolder certificate;
    private Duration validity;
    private boolean isForServersOnly;

    /**
     * Creates an authority with a new key.
     *
     * @param name its name, which its certificates give as their issuer
     */
    public CertificateAuthority(String name) {
        this(name, Duration.ofDays(365));
    }

    /** Creates an authority whose own certificate, and those that it issues, expire after {@code validity}. */
    public CertificateAuthority(String name, Duration validity) {
        this.validity = validity;
        this.subject = commonName(name);
        this.certificate = sign(subject, keys, Extension.basicConstraints, true, new BasicConstraints(true));
    }

    /**
     * Sets how long the next certificates are valid. A negative duration, of at most one hour, gives certificates that
     * have already expired.
     */
    public CertificateAuthority validFor(Duration newValidity) {
        validity = newValidity;
        return this;
    }

    /** Sets whether the next certificates have the extended key usage {@code serverAuth} alone. */
    public CertificateAuthority forServersOnly(boolean only) {
        isForServersOnly = only;
        return this;
    }

    /** Writes the authority's own certificate. */
    public Path writeTo(Path file) {
        return writePem(file, certificate);
    }

    /**
     * Issues a certificate for {@code localhost}, {@code 127.0.0.1} and {@code ::1}, and for all of {@code uris};
     * writes it to {@code name.crt} and its key to {@code name.key}.
     */
    public Issued issue(Path directory, String name, String... uris) {
        List<GeneralName> names = new ArrayList<>();
        names.add(new GeneralName(GeneralName.dNSName, "localhost"));
        names.add(new GeneralName(GeneralName.iPAddress, "127.0.0.1"));
        names.add(new GeneralName(GeneralName.iPAddress, "::1"));
        for (String uri : uris) {
            names.add(new GeneralName(GeneralName.uniformResourceIdentifier, uri));
        }
        return issue(directory, name, names);
    }

    /**
     * Issues a certificate for another machine than this one, and writes it with its key.
     *
     * @param directory the directory for both files
     * @param name the certificate's subject, which is also the name of both files
     * @param host the only host that the certificate is valid for
     */
    public Issued issueForHost(Path directory, String name, String host) {
        return issue(directory, name, List.of(new GeneralName(GeneralName.dNSName, host)));
    }

    private Issued issue(Path directory, String name, List<GeneralName> names) {
        KeyPair own = newKeys();
        GeneralNames alternatives = new GeneralNames(names.toArray(GeneralName[]::new));
        X509CertificateHolder signed =
                sign(commonName(name), own, Extension.subjectAlternativeName, false, alternatives);
        return new Issued(
                writePem(directory.resolve(name + ".crt"), signed),
                writePem(
                        directory.resolve(name + ".key"),
                        new PemObject("PRIVATE KEY", own.getPrivate().getEncoded())));
    }

    private static KeyPair newKeys() {
        try {
            KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
            generator.initialize(new ECGenParameterSpec("secp256r1"));
            return generator.generateKeyPair();
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("this Java platform cannot create keys on P-256", e);
        }
    }

    private X509CertificateHolder sign(
            X500Name owner, KeyPair ownerKeys, ASN1ObjectIdentifier extension, boolean critical, ASN1Encodable value) {
        Instant now = Instant.now();
        try {
            X509v3CertificateBuilder builder = new JcaX509v3CertificateBuilder(
                            subject,
                            new BigInteger(64, new SecureRandom()).setBit(63),
                            Date.from(now.minus(Duration.ofHours(1))),
                            Date.from(now.plus(validity)),
                            owner,
                            ownerKeys.getPublic())
                    .addExtension(extension, critical, value);
            if (isForServersOnly) {
                builder.addExtension(
                        Extension.extendedKeyUsage, false, new ExtendedKeyUsage(KeyPurposeId.id_kp_serverAuth));
            }
            return builder.build(new JcaContentSignerBuilder("SHA256withECDSA").build(keys.getPrivate()));
        } catch (IOException | OperatorCreationException e) {
            throw new IllegalStateException("cannot sign a certificate for " + owner, e);
        }
    }

    private static X500Name commonName(String name) {
        return new X500NameBuilder().addRDN(BCStyle.CN, new DERUTF8String(name)).build();
    }

    private static Path writePem(Path file, Object content) {
        try (JcaPEMWriter out = new JcaPEMWriter(Files.newBufferedWriter(file))) {
            out.writeObject(content);
            return file;
        } catch (IOException e) {
            throw new UncheckedIOException("cannot write " + file, e);
        }
    }
}
