package io.quorate.server.frontend;

import io.quorate.api.Member;
import io.quorate.api.NodeId;
import io.quorate.kv.protocol.FrontEndContext;
import io.quorate.kv.protocol.KvFrontEnd;
import io.quorate.kv.protocol.KvFrontEndProvider;
import io.quorate.kv.protocol.KvService;
import io.quorate.kv.protocol.namespace.NamespaceRouter;
import io.quorate.server.route.NamespaceAddresses;
import io.quorate.server.route.OwnPorts;
import io.quorate.server.route.Router;
import jakarta.inject.Singleton;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Binds the node's ports, which the namespace {@code default} owns. */
@Singleton
public final class PortOpener implements FrontEndOpener {

    private static final Logger LOG = LoggerFactory.getLogger(PortOpener.class);

    private final NodeId self;
    private final Router router;
    private final NamespaceAddresses addresses;
    private final Optional<OwnPorts> ownPorts;

    PortOpener(NodeId self, Router router, NamespaceAddresses addresses, Optional<OwnPorts> ownPorts) {
        this.self = self;
        this.router = router;
        this.addresses = addresses;
        this.ownPorts = ownPorts;
    }

    @Override
    public KvFrontEnd open(String protocol, FrontEndContext context) {
        FrontEndContext routed = new FrontEndContext(
                context.address(),
                context.tls(),
                context.certificates(),
                context.messageBytesMax(),
                router.before(protocol, context.admission()),
                context.administers(),
                context.node(),
                context.budget());
        KvFrontEnd frontEnd = KvFrontEndProvider.all().named(protocol).serve(routed);
        ownPorts.ifPresent(ports -> ports.addHost(protocol, frontEnd, routed));
        LOG.info("node {} serves clients at {} over {}", self, frontEnd.address(), protocol);
        return frontEnd;
    }

    @Override
    public NamespaceRouter router() {
        return router;
    }

    @Override
    public String addressOf(Member member, String protocol) {
        return addresses.shared(member, protocol);
    }

    @Override
    public KvService administration(KvService calls, MemberAddresses members) {
        return calls;
    }
}
