package io.quorate.server.frontend;

import io.quorate.api.NodeId;
import io.quorate.kv.protocol.FrontEndContext;
import io.quorate.kv.protocol.KvFrontEnd;
import io.quorate.kv.protocol.KvFrontEndProvider;
import io.quorate.server.lifecycle.NodeWide;
import jakarta.inject.Singleton;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Binds the node's ports, which the namespace {@code default} owns. */
@Singleton
@NodeWide
final class PortOpener implements FrontEndOpener {

    private static final Logger LOG = LoggerFactory.getLogger(PortOpener.class);

    private final NodeId self;

    PortOpener(NodeId self) {
        this.self = self;
    }

    @Override
    public KvFrontEnd open(String protocol, FrontEndContext context) {
        KvFrontEnd frontEnd = KvFrontEndProvider.all().named(protocol).serve(context);
        LOG.info("node {} serves clients at {} over {}", self, frontEnd.address(), protocol);
        return frontEnd;
    }
}
