package io.quorate.transport.net;

import io.quorate.api.CertificateIdentity;
import io.quorate.api.CertificateValidity;
import io.quorate.api.ConsensusError;
import io.quorate.api.ConsensusException;
import io.quorate.api.SettingProblem;
import io.quorate.support.tls.PemFiles;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The paths of the TLS files, in PEM or DER.
 *
 * @param certificate the node's certificate chain
 * @param key its private key, without a password
 * @param trust the certificate authorities that sign the certificates of nodes
 */
public record TlsFiles(Path certificate, Path key, Path trust) {

    /**
     * Reads the files.
     *
     * @param self the identity that the certificate must name
     * @throws ConsensusException with {@link ConsensusError.Invalid} if a file cannot be read, the certificate belongs
     *     to another node, or the key to another certificate; the message names the file
     */
    TlsMaterial read(CertificateIdentity self) {
        try {
            List<X509Certificate> chain = PemFiles.certificates(certificate);
            checkNames(chain.get(0), self);
            return new TlsMaterial(chain, PemFiles.key(key, chain.get(0), certificate), PemFiles.certificates(trust));
        } catch (IllegalArgumentException e) {
            throw new ConsensusException(new ConsensusError.Invalid(String.valueOf(e.getMessage())), e);
        }
    }

    private void checkNames(X509Certificate own, CertificateIdentity self) {
        Optional<CertificateIdentity> named = CertificateIdentity.of(own);
        if (!named.equals(Optional.of(self))) {
            throw new IllegalArgumentException("TLS file "
                    + certificate
                    + " names "
                    + named.map(id -> "'" + id + "'").orElse("no node")
                    + ", where '"
                    + self
                    + "' is needed");
        }
    }

    /** The reasons why {@code self} cannot use these files, each with the setting that names the file. */
    List<SettingProblem> problems(CertificateIdentity self) {
        List<SettingProblem> problems = new ArrayList<>();
        SettingProblem.ofUnreadable(NetSettings.TLS_CERTIFICATE, certificate).ifPresent(problems::add);
        SettingProblem.ofUnreadable(NetSettings.TLS_KEY, key).ifPresent(problems::add);
        SettingProblem.ofUnreadable(NetSettings.TLS_TRUST, trust).ifPresent(problems::add);
        if (problems.isEmpty()) {
            try {
                read(self);
            } catch (ConsensusException e) {
                problems.add(new SettingProblem(
                        NetSettings.TLS_CERTIFICATE, e.error().message()));
            }
        }
        return problems;
    }

    /** The validity of the certificates and authorities that were read from these files. */
    List<CertificateValidity> validity(TlsMaterial material) {
        return Stream.concat(
                        CertificateValidity.ofChain(certificate, material.chain()).stream(),
                        CertificateValidity.ofAuthorities(
                                trust, material.authorities(), material.chain(), Instant.now())
                                .stream())
                .toList();
    }
}
