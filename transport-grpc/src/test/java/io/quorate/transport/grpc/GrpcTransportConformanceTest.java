package io.quorate.transport.grpc;

import io.quorate.api.Handshake;
import io.quorate.api.TransportProvider;
import io.quorate.testkit.transport.TransportTck;
import java.util.Map;

/** The gRPC transport does what every transport must do. */
class GrpcTransportConformanceTest extends TransportTck {

    @Override
    protected boolean runsOptionalChecks() {
        return true;
    }

    @Override
    protected TransportProvider provider() {
        return new GrpcTransportProvider();
    }

    @Override
    protected Map<String, String> settings(Handshake handshake) {
        return Map.of("keepalive_timeout", "60s", "connect_timeout", "60s");
    }

    @Override
    protected String listenAddress(int node) {
        return "localhost:0";
    }
}
