package io.quorate.transport.grpc;

import io.grpc.Attributes;
import io.quorate.api.CertificateIdentity;
import io.quorate.transport.net.LocalNode;
import io.quorate.transport.net.NetSettings;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The objects that all connections of a running transport share.
 *
 * @param node this node's identity, settings and limits
 * @param tls null for no encryption
 * @param threads the event loops and workers
 */
record GrpcContext(LocalNode node, @Nullable Tls tls, GrpcThreads threads) {

    NetSettings settings() {
        return node.settings();
    }

    /** The identity of the other end of a connection, if its certificate proves one. */
    Optional<CertificateIdentity> peer(Attributes connection) {
        return tls == null ? Optional.empty() : tls.peer(connection);
    }
}
