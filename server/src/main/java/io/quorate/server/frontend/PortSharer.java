package io.quorate.server.frontend;

import io.quorate.kv.protocol.FrontEndContext;
import io.quorate.kv.protocol.KvFrontEnd;
import io.quorate.kv.protocol.namespace.SharedFrontEnd;
import io.quorate.server.catalog.NamespaceHome;
import io.quorate.server.lifecycle.InNamespace;
import io.quorate.server.status.OpenPorts;
import jakarta.inject.Singleton;

/** Adds a further namespace to the node's front ends. */
@Singleton
@InNamespace
record PortSharer(NamespaceHome home) implements FrontEndOpener {

    private record Unserved(String address) implements KvFrontEnd {
        @Override
        public void kill() {}

        @Override
        public void close() {}
    }

    @Override
    public KvFrontEnd open(String protocol, FrontEndContext context) {
        KvFrontEnd port = home.node().getBean(OpenPorts.class).frontEnd(protocol).orElseThrow();
        return port instanceof SharedFrontEnd shared
                ? shared.add(home.name(), context)
                : new Unserved(port.address());
    }
}
