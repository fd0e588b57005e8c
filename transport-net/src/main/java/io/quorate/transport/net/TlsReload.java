package io.quorate.transport.net;

import io.quorate.api.CertificateIdentity;
import io.quorate.api.ConsensusError;
import io.quorate.api.ConsensusException;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Loads the TLS files of a node, and reloads them when they change. They are checked before they
 * are used: the certificate must name the node, and the key must be that of the certificate.
 */
public final class TlsReload {

    private static final Logger LOG = LoggerFactory.getLogger(TlsReload.class);

    /** Receives the content of the files after each load. */
    @FunctionalInterface
    public interface Taker {

        /** Uses {@code material} for new connections, or throws and keeps the old one. */
        void take(TlsMaterial material) throws GeneralSecurityException, IOException;
    }

    private final TlsFiles files;
    private final CertificateIdentity self;
    private final Taker taker;
    private List<Object> loadedVersions;
    private String loggedProblem = "";

    /**
     * Reads the files, and passes their content to {@code taker}.
     *
     * @param self the identity that the certificate must name
     * @throws ConsensusException with {@link ConsensusError.Invalid} if they cannot be used; the
     *     message names the file
     */
    public TlsReload(TlsFiles files, CertificateIdentity self, Taker taker) {
        this.files = files;
        this.self = self;
        this.taker = taker;
        this.loadedVersions = files.versions();
        load();
    }

    /**
     * Loads the files if they have changed. If they are unusable, logs that and keeps the old ones.
     */
    public synchronized void reloadIfChanged() {
        List<Object> now = files.versions();
        if (now.equals(loadedVersions)) {
            return;
        }
        try {
            load();
            // Set only after a successful load: an unreadable file can become readable without
            // changing its time or size.
            loadedVersions = now;
            loggedProblem = "";
            LOG.info("{} loaded new TLS files, {}", self, files.certificate());
        } catch (RuntimeException e) {
            String why = String.valueOf(e.getMessage());
            if (!why.equals(loggedProblem)) {
                loggedProblem = why;
                LOG.warn("{} keeps its old TLS files: {}", self, why);
            }
        }
    }

    private void load() {
        try {
            taker.take(files.read(self));
        } catch (GeneralSecurityException | IOException e) {
            throw new ConsensusError.Invalid("TLS cannot be set up: " + e.getMessage())
                    .asException();
        }
    }

    /** The identity in the certificate of the other end of a connection. */
    public static Optional<CertificateIdentity> peer(SSLSession session) {
        try {
            return CertificateIdentity.of(session.getPeerCertificates()[0]);
        } catch (SSLPeerUnverifiedException e) {
            return Optional.empty();
        }
    }
}
