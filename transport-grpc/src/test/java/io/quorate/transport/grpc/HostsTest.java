package io.quorate.transport.grpc;

import io.quorate.api.TransportProvider;
import io.quorate.testkit.transport.HostsTck;
import org.junit.jupiter.api.Tag;

/** What happens when names and addresses fail. */
@Tag("slow")
class HostsTest extends HostsTck {

    @Override
    protected TransportProvider provider() {
        return new GrpcTransportProvider();
    }

    @Override
    protected boolean hasTls() {
        return true;
    }

    @Override
    protected boolean runsOptionalChecks() {
        return true;
    }
}
