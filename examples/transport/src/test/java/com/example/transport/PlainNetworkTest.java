package com.example.transport;

import io.quorate.api.TransportProvider;
import io.quorate.testkit.transport.NetworkTck;

/** The conformance kit of transports between processes, whose connections it breaks. */
class PlainNetworkTest extends NetworkTck {

    @Override
    protected boolean runsOptionalChecks() {
        return true;
    }

    @Override
    protected TransportProvider provider() {
        return new PlainTransportProvider();
    }
}
