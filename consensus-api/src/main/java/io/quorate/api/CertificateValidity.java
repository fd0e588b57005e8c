package io.quorate.api;

import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.Principal;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The period in which a certificate that a node uses is valid.
 *
 * @param file the file that holds the certificate
 * @param isAuthority false for the node's own certificate
 * @param subject its subject, in the form of RFC 2253
 * @param issuer its issuer, in the same form
 */
public record CertificateValidity(
        Path file, boolean isAuthority, String subject, String issuer, Instant notBefore, Instant notAfter) {

    /** How long before a certificate expires it is reported as a problem. */
    public static final Duration NOTICE = Duration.ofDays(30);

    /** The validity of a node's certificate, and of the intermediate authorities that follow it. */
    public static List<CertificateValidity> ofChain(Path file, List<X509Certificate> chain) {
        List<CertificateValidity> all = new ArrayList<>();
        chain.forEach(certificate -> all.add(of(file, !all.isEmpty(), certificate)));
        return all;
    }

    /**
     * The validity periods of the trusted certificate authorities that are in use. An authority's certificate is
     * omitted if another in the list has the same subject and key and expires later. An expired certificate is omitted
     * too, unless it has signed a certificate in {@code chain}, or all authorities have expired.
     */
    public static List<CertificateValidity> ofAuthorities(
            Path file, List<X509Certificate> authorities, List<X509Certificate> chain, Instant now) {
        boolean anyValid = authorities.stream().anyMatch(each -> end(each).isAfter(now));
        return authorities.stream()
                .filter(each -> authorities.stream().noneMatch(other -> renews(other, each)))
                .filter(each ->
                        !anyValid || end(each).isAfter(now) || chain.stream().anyMatch(own -> signs(each, own)))
                .map(each -> of(file, true, each))
                .toList();
    }

    private static CertificateValidity of(Path file, boolean isAuthority, X509Certificate certificate) {
        return new CertificateValidity(
                file,
                isAuthority,
                subjectOf(certificate).getName(),
                issuerOf(certificate).getName(),
                certificate.getNotBefore().toInstant(),
                end(certificate));
    }

    private static Principal subjectOf(X509Certificate certificate) {
        return certificate.getSubjectX500Principal();
    }

    private static Principal issuerOf(X509Certificate certificate) {
        return certificate.getIssuerX500Principal();
    }

    private static Instant end(X509Certificate certificate) {
        return certificate.getNotAfter().toInstant();
    }

    private static boolean renews(X509Certificate newer, X509Certificate older) {
        return end(newer).isAfter(end(older))
                && newer.getPublicKey().equals(older.getPublicKey())
                && subjectOf(newer).equals(subjectOf(older));
    }

    /** Whether an authority has signed a certificate. */
    public static boolean signs(X509Certificate authority, X509Certificate certificate) {
        if (!issuerOf(certificate).equals(subjectOf(authority))) {
            return false;
        }
        try {
            certificate.verify(authority.getPublicKey());
            return true;
        } catch (GeneralSecurityException e) {
            return false;
        }
    }

    /**
     * Checks that a node's new certificate can replace its present one.
     *
     * @throws IllegalArgumentException if it is not valid at this time; the message names the file
     */
    public static void requireValid(Path file, X509Certificate certificate, Instant now) {
        CertificateValidity validity = of(file, false, certificate);
        if (validity.hasExpired(now) || now.isBefore(validity.notBefore)) {
            throw new IllegalArgumentException(validity.problem(now).orElseThrow());
        }
    }

    public boolean hasExpired(Instant now) {
        return now.isAfter(notAfter);
    }

    /** Describes the problem if the certificate is not valid, or expires within {@link #NOTICE}. */
    public Optional<String> problem(Instant now) {
        String what = isAuthority
                ? "the certificate of the authority '" + subject + "' in " + file
                : "the certificate " + file;
        if (hasExpired(now)) {
            return Optional.of(what + " expired at " + notAfter);
        }
        if (now.isBefore(notBefore)) {
            return Optional.of(what + " is not valid before " + notBefore);
        }
        return now.plus(NOTICE).isBefore(notAfter) ? Optional.empty() : Optional.of(what + " expires at " + notAfter);
    }
}
