package com.example.transport;

import io.quorate.api.TransportProvider;
import io.quorate.testkit.transport.HostsTck;

/** The conformance kit for names and addresses that fail. */
class PlainHostsTest extends HostsTck {

    @Override
    protected boolean runsOptionalChecks() {
        return true;
    }

    @Override
    protected TransportProvider provider() {
        return new PlainTransportProvider();
    }
}
