package io.quorate.admin.access;

import io.quorate.admin.status.ShellWord;
import io.quorate.api.CertificateValidity;
import java.nio.file.Path;

/**
 * How to renew a certificate.
 *
 * @param remedy what the operator should do, as an imperative clause
 * @param command the command line that does it; empty for a certificate of another authority
 */
public record CertificateRenewal(String remedy, String command) {

    /** The prefix of the names of the certificate authorities that {@code quorate init} creates. */
    private static final String OWN_ISSUER = "CN=quorate ";

    /** The advice on how to renew a certificate that a node uses. */
    public static CertificateRenewal of(CertificateValidity certificate) {
        Path folder = certificate.file().toAbsolutePath().getParent();
        Path cluster = folder == null || !folder.endsWith("tls") ? null : folder.getParent();
        if (cluster != null && isOwnIssuer(certificate.issuer())) {
            return new CertificateRenewal("renew the certificates", "quorate tls renew --dir " + ShellWord.of(cluster));
        }
        return new CertificateRenewal(
                certificate.isAuthority()
                        ? "put its successor into that file, and remove it once it signs nothing in use; a running node reloads the file"
                        : "replace it and its key by new ones from its authority; a running node reloads the files",
                "");
    }

    /** Whether an issuer, in the form of RFC 2253, is an authority that Quorate has created. */
    public static boolean isOwnIssuer(String issuer) {
        return issuer.startsWith(OWN_ISSUER);
    }

    /** The remedy, followed by its command. */
    public String text() {
        return command.isEmpty() ? remedy : remedy + ": " + command;
    }
}
