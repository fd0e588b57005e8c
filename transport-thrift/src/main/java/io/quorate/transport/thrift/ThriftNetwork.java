package io.quorate.transport.thrift;

import io.quorate.api.HostPort;
import io.quorate.transport.net.Inbound;
import io.quorate.transport.net.Network;
import org.jspecify.annotations.Nullable;

/** The network of sockets that speak the {@link ThriftProtocol}, with TLS if there is one. */
record ThriftNetwork(@Nullable Tls tls) implements Network {
    @Override
    public Running start(HostPort address, Inbound inbound) {
        return ThriftProtocol.start(address, inbound, tls);
    }

    @Override
    public boolean carriesLargePayloads() {
        return true;
    }
}
