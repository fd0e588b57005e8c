package io.quorate.kv.protocol.namespace;

import io.quorate.kv.protocol.FrontEndContext;
import io.quorate.kv.protocol.KvFrontEnd;

/**
 * A front end that also serves other namespaces than the one that it was opened for, on the same threads. It relays the
 * clients of a namespace that was not added here. The methods may block.
 */
public interface SharedFrontEnd extends KvFrontEnd {

    /** A port that belongs to one namespace. */
    interface Port extends AutoCloseable {
        /** The listen address, {@code host:port}. */
        String address();

        /** Stops listening, and ends the port's connections. */
        @Override
        void close();
    }

    /**
     * Serves the clients of a namespace from this node's replica, until the result is closed.
     *
     * @param context has the namespace's own node, admission and budget. Its address is not bound
     */
    NamespaceFrontEnd add(String namespace, FrontEndContext context);

    /**
     * Opens a port whose clients all belong to a namespace, whether or not that is added here. The port never leads to
     * a later namespace of that name.
     *
     * @throws IllegalStateException if the address cannot be bound; the message names it
     */
    Port listen(String namespace, String address);
}
