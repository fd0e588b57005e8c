package io.quorate.transport.grpc;

import io.quorate.api.TransportProvider;
import io.quorate.testkit.transport.NetworkTck;
import org.junit.jupiter.api.Tag;

/** What happens when the network between two nodes breaks. */
@Tag("slow")
class NetworkFaultsTest extends NetworkTck {

    @Override
    protected boolean runsOptionalChecks() {
        return true;
    }

    @Override
    protected TransportProvider provider() {
        return new GrpcTransportProvider();
    }
}
