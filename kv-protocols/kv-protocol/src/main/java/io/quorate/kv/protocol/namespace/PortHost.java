package io.quorate.kv.protocol.namespace;

import io.quorate.kv.protocol.FrontEndContext;
import io.quorate.kv.protocol.KvFrontEnd;

/** A front end that can serve further ports on its threads. */
public interface PortHost extends KvFrontEnd {

    /**
     * Serves a context at its address, until the result or this front end is closed. The port's connections count as
     * those of this front end. May block.
     *
     * @throws IllegalStateException if the address cannot be bound; the message names it
     */
    KvFrontEnd openPort(FrontEndContext context);
}
