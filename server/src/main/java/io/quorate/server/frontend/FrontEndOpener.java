package io.quorate.server.frontend;

import io.quorate.kv.protocol.FrontEndContext;
import io.quorate.kv.protocol.KvFrontEnd;

/** Opens the front end of a client protocol for one namespace. */
public interface FrontEndOpener {

    KvFrontEnd open(String protocol, FrontEndContext context);
}
