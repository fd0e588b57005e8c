package io.quorate.it;

import io.quorate.api.Handshake;
import io.quorate.api.Providers;
import io.quorate.api.Settings;
import io.quorate.api.Transport;
import io.quorate.api.TransportChange;
import io.quorate.api.TransportContext;
import io.quorate.api.TransportProvider;
import io.quorate.runtime.dual.DualTransportProvider;
import io.quorate.testkit.net.CertificateAuthority;
import io.quorate.testkit.transport.TransportRig;
import io.quorate.testkit.transport.TransportTck;
import java.nio.file.Path;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;

/** The two transports of a node during a change to gRPC with TLS conform as one. */
@Tag("slow")
class DualTransportKitTest {

    @Nested
    class FromPlainGrpcAtStep1 extends Kit {
        FromPlainGrpcAtStep1() {
            super("grpc", 1);
        }
    }

    /** Only the second ports connect node 2 with the others. */
    @Nested
    class FromThriftWithNode2AtStep2 extends Kit {
        FromThriftWithNode2AtStep2() {
            super("thrift", 2);
        }
    }

    abstract static class Kit extends TransportTck {

        private final CertificateAuthority authority = new CertificateAuthority("kit");
        private final String old;
        private final int stepOfNode2;

        @TempDir
        Path directory;

        Kit(String old, int stepOfNode2) {
            this.old = old;
            this.stepOfNode2 = stepOfNode2;
        }

        @Override
        protected String listenAddress(int node) {
            return AdjacentPorts.addresses(1).get(0);
        }

        @Override
        protected TransportProvider provider() {
            return new TransportProvider() {
                @Override
                public String name() {
                    return "grpc";
                }

                @Override
                public String description() {
                    return "the transports of a node at its step";
                }

                @Override
                public boolean crossesProcesses() {
                    return true;
                }

                @Override
                public Transport create(TransportContext context) {
                    return atItsStep(context);
                }
            };
        }

        private Transport atItsStep(TransportContext context) {
            int step = context.handshake().node().equals(TransportRig.TWO) ? stepOfNode2 : 1;
            Map<String, String> tls = tls(context.handshake());
            TransportProvider main = Providers.transports().named(step == 1 ? old : "grpc");
            return new DualTransportProvider(main, new TransportChange(step, "grpc", tls, 1))
                    .create(new TransportContext(
                            context.handshake(),
                            context.listenAddress(),
                            context.peers(),
                            context.limits(),
                            Settings.of(main, step == 1 ? TransportRig.PATIENT : tls),
                            context.names()));
        }

        private Map<String, String> tls(Handshake self) {
            String name = UUID.randomUUID().toString();
            CertificateAuthority.Issued issued = authority.issue(
                    directory,
                    name,
                    "quorate://%s/node/%s".formatted(self.cluster().name(), self.node()));
            return TransportRig.with(
                    TransportRig.PATIENT,
                    "tls_certificate",
                    issued.certificate().toString(),
                    "tls_key",
                    issued.key().toString(),
                    "tls_trust",
                    authority.writeTo(directory.resolve(name + ".trust")).toString());
        }
    }
}
