package io.quorate.testkit.transport;

import static io.quorate.testkit.transport.TransportRig.ONE;
import static io.quorate.testkit.transport.TransportRig.QUICK;
import static io.quorate.testkit.transport.TransportRig.TWO;
import static io.quorate.testkit.transport.TransportRig.handshake;
import static io.quorate.testkit.transport.TransportRig.point;
import static io.quorate.testkit.transport.TransportRig.sendUntilItArrives;
import static io.quorate.testkit.transport.TransportRig.with;

import io.quorate.api.HostPort;
import io.quorate.api.Transport;
import io.quorate.api.TransportProvider;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * A test program for a JVM with its own hosts file, which checks that a transport resolves host names again. The peer
 * moves to another IP address of this machine, the hosts file is updated, and a node that knows only the peer's host
 * name must reconnect to it.
 */
final class MovedName {

    static final String DONE = "found at both addresses";

    private MovedName() {}

    /** The arguments are the provider's class, the JVM's hosts file, and the peer's host name. */
    public static void main(String[] args) throws IOException, ReflectiveOperationException {
        TransportProvider provider = Class.forName(args[0])
                .asSubclass(TransportProvider.class)
                .getConstructor()
                .newInstance();
        String name = args[2];
        provider.addressProblem(name + ":1").ifPresent(problem -> {
            throw new AssertionError(problem);
        });
        Path hosts = Path.of(args[1]);
        try (TransportRig rig = new TransportRig(provider)) {
            TransportRig.Arrivals arrivals = new TransportRig.Arrivals();
            Transport before = startTwo(rig, arrivals, "127.0.0.2", 0);
            int port = HostPort.parse(before.address()).port();
            pointName(hosts, name, "127.0.0.2");
            Transport one = rig.start(ONE, new TransportRig.Arrivals(), QUICK);
            point(one, TWO, name + ":" + port);
            sendUntilItArrives(one, TWO, "before", arrivals);
            before.close();
            startTwo(rig, arrivals, "127.0.0.3", port);
            pointName(hosts, name, "127.0.0.3");
            sendUntilItArrives(one, TWO, "after", arrivals);
        }
        System.out.println(DONE);
    }

    private static Transport startTwo(TransportRig rig, TransportRig.Arrivals arrivals, String ip, int port) {
        Transport two = rig.create(handshake(TWO), "localhost:" + port, with(QUICK, "bind", ip));
        two.listen(0, arrivals);
        two.start();
        return two;
    }

    private static void pointName(Path hosts, String name, String ip) throws IOException {
        Files.writeString(hosts, ip + " " + name + "\n127.0.0.1 localhost\n");
    }
}
