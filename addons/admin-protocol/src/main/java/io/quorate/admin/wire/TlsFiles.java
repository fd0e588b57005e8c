package io.quorate.admin.wire;

import io.quorate.api.CertificateValidity;
import io.quorate.support.Reloadable;
import io.quorate.support.tls.TlsVersions;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;

/**
 * The files for TLS between a caller and a port, in PEM or DER format.
 *
 * @param certificate this side's certificate, followed by its intermediate authorities
 * @param key its private key, without a password
 * @param trust the authorities that sign the other side's certificates
 */
public record TlsFiles(Optional<Path> certificate, Optional<Path> key, Optional<Path> trust) {

    /**
     * Reads the files into a value that the caller can reload. A reload accepts a new certificate only if it is valid.
     *
     * @throws IllegalArgumentException if a file cannot be used; the message names it
     */
    public Reloadable<TlsContent> load() {
        return new Reloadable<>(
                Stream.of(certificate, key, trust).flatMap(Optional::stream).toList(),
                () -> new TlsContent(this),
                previous -> readIfValid());
    }

    private TlsContent readIfValid() {
        TlsContent content = new TlsContent(this);
        content.own().ifPresent(own -> CertificateValidity.requireValid(certificate.orElseThrow(), own, Instant.now()));
        return content;
    }

    /** A TLS context that makes each connection from what {@code newest} returns then. */
    public static SSLContext sslContext(Supplier<TlsContent> newest) {
        return new ReloadingContext(newest);
    }

    /**
     * A factory for the port's side of each connection. Callers are asked for a certificate only if there are
     * authorities to trust.
     *
     * @param needsCertificate whether a caller who is asked for one must have it
     */
    public Supplier<SSLEngine> serverEngines(SSLContext context, boolean needsCertificate) {
        return () -> {
            SSLEngine engine = context.createSSLEngine();
            engine.setUseClientMode(false);
            engine.setEnabledProtocols(TlsVersions.names());
            if (trust.isPresent() && needsCertificate) {
                engine.setNeedClientAuth(true);
            } else {
                engine.setWantClientAuth(trust.isPresent());
            }
            return engine;
        };
    }
}
