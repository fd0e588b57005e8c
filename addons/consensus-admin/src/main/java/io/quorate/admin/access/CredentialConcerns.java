package io.quorate.admin.access;

import io.quorate.api.CertificateValidity;
import io.quorate.api.Concern;
import io.quorate.api.NodeId;
import io.quorate.api.TlsStatus;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Reports certificates that expire, and changed credentials that a node cannot use. */
public final class CredentialConcerns {

    private CredentialConcerns() {}

    /** The concerns about the TLS files of a node's ports, and about its users. */
    public static List<Concern> of(NodeId self, List<TlsStatus> ports, Optional<UsersFile> users) {
        List<Concern> concerns = new ArrayList<>();
        ports.stream()
                .flatMap(port -> port.certificates().stream())
                .distinct()
                .forEach(certificate -> expiry(self, certificate).ifPresent(concerns::add));
        ports.stream()
                .flatMap(port -> port.problem().stream())
                .distinct()
                .forEach(why -> concerns.add(refused(self, "tls-files", "TLS files", why)));
        users.flatMap(UsersFile::problem).ifPresent(why -> concerns.add(refused(self, "users-file", "users", why)));
        return concerns;
    }

    private static Optional<Concern> expiry(NodeId self, CertificateValidity certificate) {
        CertificateRenewal renewal = CertificateRenewal.of(certificate);
        return certificate
                .problem(Instant.now())
                .map(problem -> new Concern(
                        "certificate-expiry", "on node " + self + ", " + problem, renewal.remedy(), renewal.command()));
    }

    /** The concern that a node keeps the previous {@code what}, since their changed file is unusable. */
    public static Concern refused(NodeId self, String kind, String what, String why) {
        return new Concern(
                kind,
                "node " + self + " keeps its previous " + what + ": " + why,
                "correct the file before the node restarts; a running node reloads it",
                "");
    }
}
