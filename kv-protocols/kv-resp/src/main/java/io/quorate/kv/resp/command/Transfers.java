package io.quorate.kv.resp.command;

import io.netty.channel.Channel;
import io.quorate.api.Bytes;
import io.quorate.kv.protocol.namespace.NamespaceRouter;

/** Brings connections to their namespaces. Thread-safe. */
public interface Transfers {

    /** Of a node that can have no further namespaces. */
    Transfers NONE = new Transfers() {
        @Override
        public String namespaceOfLogin(String user, Bytes password) {
            return NamespaceRouter.DEFAULT;
        }

        @Override
        public void transfer(Channel channel, Arrival arrival, UnreadInput input) {
            throw new IllegalStateException("this node has no namespace " + arrival.namespace());
        }
    };

    String namespaceOfLogin(String user, Bytes password);

    /** Serves a connection that has no handler at present. Call it on the connection's event loop. */
    void transfer(Channel channel, Arrival arrival, UnreadInput input);
}
