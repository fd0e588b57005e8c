package io.quorate.kv.protocol.namespace;

import io.quorate.kv.protocol.KvCaller;
import io.quorate.kv.protocol.KvFrontEnd;

/**
 * The part of a {@link SharedFrontEnd} that serves one namespace from this node's replica. Closing it ends that
 * namespace's clients as a node's stop does, and no others.
 */
public interface NamespaceFrontEnd extends KvFrontEnd {

    /**
     * Serves a connection or a call that another node relays. Never blocks.
     *
     * @param caller the client, as that node has seen it
     */
    void accept(Tunnel tunnel, KvCaller caller);
}
