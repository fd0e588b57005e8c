package io.quorate.it;

import static io.quorate.testkit.transport.TransportRig.ONE;
import static io.quorate.testkit.transport.TransportRig.PATIENT;
import static io.quorate.testkit.transport.TransportRig.TWO;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.NodeId;
import io.quorate.api.Providers;
import io.quorate.api.Transport;
import io.quorate.testkit.net.CertificateAuthority;
import io.quorate.testkit.transport.TransportRig;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A node names a peer's other transport as the problem of their link. */
class MixedTransportsTest {

    private final CertificateAuthority authority = new CertificateAuthority("test");

    @TempDir
    Path directory;

    @ParameterizedTest
    @CsvSource({"grpc,thrift,false", "thrift,grpc,false", "grpc,thrift,true", "thrift,grpc,true"})
    void callerNamesBothTransports(String own, String other, boolean hasTls) {
        try (TransportRig callers = new TransportRig(Providers.transports().named(own));
                TransportRig called = new TransportRig(Providers.transports().named(other))) {
            Transport one = callers.start(ONE, new TransportRig.Arrivals(), hasTls ? tls(ONE) : PATIENT);
            Transport two = called.start(TWO, new TransportRig.Arrivals(), hasTls ? tls(TWO) : PATIENT);

            TransportRig.point(one, TWO, two.address());

            TransportRig.await(
                    "a failed attempt", () -> !TransportRig.problem(one, TWO).isEmpty());
            assertThat(TransportRig.problem(one, TWO))
                    .contains("%s: wrong transport: expected '%s', found '%s'".formatted(two.address(), own, other))
                    .endsWith("or correct the address");
        }
    }

    private Map<String, String> tls(NodeId node) {
        CertificateAuthority.Issued issued = authority.issue(directory, "node-" + node, "quorate://rig/node/" + node);
        return TransportRig.with(
                PATIENT,
                "tls_certificate",
                issued.certificate().toString(),
                "tls_key",
                issued.key().toString(),
                "tls_trust",
                authority.writeTo(directory.resolve("trust-" + node)).toString());
    }
}
