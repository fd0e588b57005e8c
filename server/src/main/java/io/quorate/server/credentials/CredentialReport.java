package io.quorate.server.credentials;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.quorate.admin.access.CredentialConcerns;
import io.quorate.admin.status.StatusNotes;
import io.quorate.api.NodeId;
import io.quorate.api.TlsStatus;
import io.quorate.api.Transport;
import io.quorate.kv.v1.StatusReply;
import io.quorate.server.status.ConcernKind;
import io.quorate.server.status.StatusPart;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.function.Supplier;

/** Reports certificates that expire, and changed credentials that the node cannot use. */
@Singleton
final class CredentialReport implements StatusPart {

    private final NodeId self;
    private final NodeCredentials credentials;
    private final Transport transport;

    CredentialReport(NodeId self, NodeCredentials credentials, Transport transport, MeterRegistry registry) {
        this.self = self;
        this.credentials = credentials;
        this.transport = transport;
        bind(registry, "clients", credentials::tlsStatus);
        bind(registry, "peers", transport::tls);
    }

    private static void bind(MeterRegistry registry, String port, Supplier<TlsStatus> tls) {
        for (boolean isAuthority : List.of(false, true)) {
            if (!tls.get().certificates().isEmpty()) {
                Gauge.builder("quorate.certificate.expiry.seconds", () -> secondsLeft(tls.get(), isAuthority))
                        .description("The time until the first certificate in use expires; negative after that.")
                        .tags("port", port, "kind", isAuthority ? "authority" : "node")
                        .register(registry);
            }
        }
    }

    private static double secondsLeft(TlsStatus tls, boolean isAuthority) {
        Instant now = Instant.now();
        return tls.certificates().stream()
                .filter(certificate -> certificate.isAuthority() == isAuthority)
                .mapToDouble(certificate ->
                        (double) Duration.between(now, certificate.notAfter()).toSeconds())
                .min()
                .orElse(Double.NaN);
    }

    @Override
    public void addTo(StatusReply.Builder status) {
        List<TlsStatus> ports = List.of(credentials.tlsStatus(), transport.tls());
        CredentialConcerns.of(self, ports, credentials.users())
                .forEach(concern -> StatusNotes.concern(status, concern));
        credentials
                .tokenProblem()
                .map(why -> CredentialConcerns.refused(self, ConcernKind.NODE_TOKEN.word(), "token", why))
                .ifPresent(concern -> StatusNotes.concern(status, concern));
    }
}
