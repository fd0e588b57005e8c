package io.quorate.testkit.transport;

import static io.quorate.testkit.transport.TransportRig.ONE;
import static io.quorate.testkit.transport.TransportRig.PATIENT;
import static io.quorate.testkit.transport.TransportRig.TWO;
import static io.quorate.testkit.transport.TransportRig.point;
import static io.quorate.testkit.transport.TransportRig.with;

import io.quorate.api.Transport;
import io.quorate.api.TransportProvider;
import io.quorate.testkit.net.TcpProxy;
import org.junit.jupiter.api.AfterEach;

/** Starts node 2 behind a proxy that can break its connections, and closes both after a test. */
abstract class NetworkFixture {

    final TransportRig rig = new TransportRig(provider());
    final TransportRig.Arrivals atTwo = new TransportRig.Arrivals();

    final Transport two = rig.start(TWO, atTwo, PATIENT);

    final TcpProxy proxy = TcpProxy.to(two.address());

    /** The transport under test, with the settings that all transports between processes have. */
    protected abstract TransportProvider provider();

    /**
     * Whether to run the optional checks too: the wording of link problems, host names with underscores, and falling
     * back to the address that a peer had at the start. The default is false, since a correct implementation need not
     * pass them.
     */
    protected boolean runsOptionalChecks() {
        return false;
    }

    @AfterEach
    void close() {
        rig.close();
        proxy.close();
    }

    final Transport startOne(String... settings) {
        Transport one = rig.start(ONE, new TransportRig.Arrivals(), with(PATIENT, settings));
        point(one, TWO, proxy.address());
        return one;
    }
}
