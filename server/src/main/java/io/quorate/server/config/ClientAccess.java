package io.quorate.server.config;

import io.quorate.kv.protocol.FrontEndContext;
import io.quorate.kv.protocol.FrontEndContext.ClientCertificates;
import io.quorate.kv.protocol.KvSecurity;
import io.quorate.kv.protocol.KvTls;
import io.quorate.kv.protocol.KvToken;
import java.nio.file.Path;
import java.util.Optional;

/**
 * How a node and its clients identify each other.
 *
 * @param tls TLS with clients; absent for none
 * @param certificates whether clients must present certificates, if {@code tls} has authorities for them
 * @param users the file with the users; absent if every caller is admitted
 * @param nodeToken the file with the token that this node sends to other nodes; absent for none
 * @param plainTokens whether the token may be sent to other machines without TLS
 */
public record ClientAccess(
        Optional<KvTls> tls,
        ClientCertificates certificates,
        Optional<Path> users,
        Optional<Path> nodeToken,
        boolean plainTokens) {

    /**
     * How this node identifies itself to other nodes, as their client.
     *
     * @throws IllegalArgumentException if the file of its token cannot be used; the message names it
     */
    public KvSecurity asClient() {
        return new KvSecurity(tls, nodeToken.map(KvToken::read), plainTokens, false);
    }

    /** Whether the clients' ports admit only callers with a certificate. */
    public boolean needsCertificate() {
        return tls.flatMap(KvTls::trust).isPresent() && certificates == FrontEndContext.ClientCertificates.REQUIRED;
    }
}
