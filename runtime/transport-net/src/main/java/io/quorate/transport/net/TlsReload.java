package io.quorate.transport.net;

import io.quorate.api.CertificateIdentity;
import io.quorate.api.CertificateValidity;
import io.quorate.api.ConsensusError;
import io.quorate.api.ConsensusException;
import io.quorate.api.TlsStatus;
import io.quorate.support.Reloadable;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Loads the TLS files of a node, and reloads them when they change. They are checked before they are used: the
 * certificate must name the node, and the key must be that of the certificate. On a reload, the new certificate must
 * also be within its validity period.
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
    private final Reloadable<List<CertificateValidity>> loaded;

    /**
     * Reads the files, and passes their content to {@code taker}.
     *
     * @param self the identity that the certificate must name
     * @throws ConsensusException with {@link ConsensusError.Invalid} if they cannot be used; the message names the file
     */
    public TlsReload(TlsFiles files, CertificateIdentity self, Taker taker) {
        this.files = files;
        this.self = self;
        this.taker = taker;
        this.loaded = new Reloadable<>(
                List.of(files.certificate(), files.key(), files.trust()),
                () -> take(files.read(self)),
                previous -> takeIfValid());
    }

    /** Loads the files if they have changed. If they are unusable, logs that and keeps the old ones. */
    public void reloadIfChanged() {
        Reloadable.Outcome outcome = loaded.reload();
        if (outcome == Reloadable.Outcome.LOADED) {
            LOG.info("{} loaded new TLS files, {}", self, files.certificate());
        } else if (outcome == Reloadable.Outcome.REFUSED) {
            LOG.warn("{} keeps its old TLS files: {}", self, loaded.problem().orElse(""));
        }
    }

    TlsStatus status() {
        return new TlsStatus(loaded.get(), loaded.problem());
    }

    private List<CertificateValidity> takeIfValid() {
        TlsMaterial material = files.read(self);
        CertificateValidity.requireValid(files.certificate(), material.chain().get(0), Instant.now());
        return take(material);
    }

    private List<CertificateValidity> take(TlsMaterial material) {
        try {
            taker.take(material);
            return files.validity(material);
        } catch (GeneralSecurityException | IOException e) {
            throw new ConsensusError.Invalid("TLS cannot be set up: " + e.getMessage()).asException();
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
