package io.quorate.server.credentials;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.quorate.admin.access.UsersFile;
import io.quorate.api.CertificateValidity;
import io.quorate.api.NodeId;
import io.quorate.api.TlsStatus;
import io.quorate.api.Transport;
import io.quorate.kv.v1.StatusReply;
import io.quorate.server.config.CertificateRenewal;
import io.quorate.server.status.ConcernKind;
import io.quorate.server.status.StatusPart;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** Reports certificates that expire, and changed credentials that the node cannot use. */
@Singleton
final class CredentialReport implements StatusPart {

    private final NodeId self;
    private final NodeCredentials credentials;
    private final Transport transport;

    CredentialReport(
            NodeId self, NodeCredentials credentials, Transport transport, MeterRegistry registry) {
        this.self = self;
        this.credentials = credentials;
        this.transport = transport;
        bind(registry, "clients", credentials::tlsStatus);
        bind(registry, "peers", transport::tls);
    }

    private static void bind(MeterRegistry registry, String port, Supplier<TlsStatus> tls) {
        for (boolean isAuthority : List.of(false, true)) {
            if (!tls.get().certificates().isEmpty()) {
                Gauge.builder(
                                "quorate.certificate.expiry.seconds",
                                () -> secondsLeft(tls.get(), isAuthority))
                        .description(
                                "The time until the first certificate in use expires; negative after that.")
                        .tags("port", port, "kind", isAuthority ? "authority" : "node")
                        .register(registry);
            }
        }
    }

    private static double secondsLeft(TlsStatus tls, boolean isAuthority) {
        Instant now = Instant.now();
        return tls.certificates().stream()
                .filter(certificate -> certificate.isAuthority() == isAuthority)
                .mapToDouble(
                        certificate ->
                                (double) Duration.between(now, certificate.notAfter()).toSeconds())
                .min()
                .orElse(Double.NaN);
    }

    @Override
    public void addTo(StatusReply.Builder status) {
        List<TlsStatus> ports = List.of(credentials.tlsStatus(), transport.tls());
        ports.stream()
                .flatMap(port -> port.certificates().stream())
                .distinct()
                .forEach(certificate -> addExpiry(status, certificate));
        ports.stream()
                .map(TlsStatus::problem)
                .distinct()
                .forEach(
                        problem -> addRefused(status, ConcernKind.TLS_FILES, "TLS files", problem));
        addRefused(status, ConcernKind.NODE_TOKEN, "token", credentials.tokenProblem());
        addRefused(
                status,
                ConcernKind.USERS_FILE,
                "users",
                credentials.users().flatMap(UsersFile::problem));
    }

    private void addExpiry(StatusReply.Builder status, CertificateValidity certificate) {
        Optional<String> problem = certificate.problem(Instant.now());
        if (problem.isPresent()) {
            CertificateRenewal renewal = CertificateRenewal.of(certificate);
            StatusPart.concern(
                    status,
                    ConcernKind.CERTIFICATE_EXPIRY,
                    "on node " + self + ", " + problem.get(),
                    renewal.remedy(),
                    renewal.command());
        }
    }

    private void addRefused(
            StatusReply.Builder status, ConcernKind kind, String what, Optional<String> problem) {
        problem.ifPresent(
                why ->
                        StatusPart.concern(
                                status,
                                kind,
                                "node " + self + " keeps its previous " + what + ": " + why,
                                "correct the file before the node restarts; a running node reloads it",
                                ""));
    }
}
