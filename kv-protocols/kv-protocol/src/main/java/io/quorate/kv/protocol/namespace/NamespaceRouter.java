package io.quorate.kv.protocol.namespace;

import io.quorate.api.Bytes;
import io.quorate.kv.protocol.KvCaller;
import io.quorate.kv.protocol.KvNode;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/**
 * Finds the namespace of a client, and a node that has a replica of it. It checks no credentials: the namespace does
 * that itself. Thread-safe; no method blocks.
 */
public interface NamespaceRouter {

    /** The namespace of a cluster's first group, and of all clients that belong to no other. */
    String DEFAULT = "default";

    /** A node that may have further namespaces. */
    interface Source {
        NamespaceRouter router();
    }

    /** Empty for a node that can have no further namespaces. */
    static Optional<NamespaceRouter> of(KvNode node) {
        return node instanceof Source source ? Optional.of(source.router()) : Optional.empty();
    }

    /**
     * The namespace that a caller at a shared port names, or that its token or certificate belongs to. Cheap enough for
     * each call.
     */
    String namespaceOf(KvCaller caller);

    /** The namespace that a login at a shared port belongs to. The password may be a token. */
    String namespaceOfLogin(String user, Bytes password);

    /**
     * Whether this node knows a further namespace of that name. Keep nothing for other names, since any client can make
     * them up.
     */
    boolean exists(String namespace);

    /**
     * Returns the test whether a name still means the namespace that it means now. It fails for good once that is
     * deleted, even if another gets its name.
     */
    BooleanSupplier pin(String namespace);

    /**
     * Opens a tunnel to the {@link NamespaceFrontEnd} of a protocol at another node. If no node can serve the
     * namespace, the tunnel fails soon after its start, and says why.
     */
    Tunnel relay(String namespace, String protocol, KvCaller caller);
}
