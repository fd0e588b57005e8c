package io.quorate.kv.resp;

import io.netty.handler.ssl.SslHandler;
import io.quorate.kv.protocol.FrontEndContext;
import io.quorate.kv.protocol.KvTls;
import java.security.GeneralSecurityException;
import java.util.Optional;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;

/** The node's end of TLS. */
final class ServerTls {

    private final SSLContext context;
    private final Optional<FrontEndContext.ClientCertificates> certificates;

    ServerTls(KvTls files, FrontEndContext.ClientCertificates certificates) {
        this.certificates = files.trust().map(authorities -> certificates);
        try {
            this.context = SSLContext.getInstance("TLS");
            context.init(files.keyManagers(), files.trustManagers(), null);
        } catch (GeneralSecurityException e) {
            throw new IllegalArgumentException("TLS cannot be set up: " + e, e);
        }
    }

    SslHandler newHandler() {
        SSLEngine engine = context.createSSLEngine();
        engine.setUseClientMode(false);
        engine.setEnabledProtocols(new String[] {"TLSv1.3", "TLSv1.2"});
        if (certificates.equals(Optional.of(FrontEndContext.ClientCertificates.REQUIRED))) {
            engine.setNeedClientAuth(true);
        } else {
            engine.setWantClientAuth(certificates.isPresent());
        }
        return new SslHandler(engine);
    }
}
