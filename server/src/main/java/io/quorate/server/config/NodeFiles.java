package io.quorate.server.config;

import io.quorate.admin.access.CertificateRenewal;
import io.quorate.admin.access.UsersFile;
import io.quorate.api.CertificateValidity;
import io.quorate.api.ClusterId;
import io.quorate.api.NodeId;
import io.quorate.api.SettingProblem;
import io.quorate.config.reader.ConfigError;
import io.quorate.config.reader.PeerPort;
import io.quorate.config.reader.ReplicaKeys;
import io.quorate.kv.protocol.KvTls;
import io.quorate.kv.protocol.KvToken;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/** Checks whether a node can use the files that its config names. */
public final class NodeFiles {

    private final Config config;
    private final NodeId self;
    private final List<ConfigError> mistakes = new ArrayList<>();

    /** The certificates and authorities that could be read, each with the config key that names its file. */
    private final Map<CertificateValidity, String> certificates = new LinkedHashMap<>();

    private NodeFiles(Config config, NodeId self) {
        this.config = config;
        this.self = self;
    }

    /**
     * The mistakes in the files that the config names. Reads all certificates, keys, tokens and users that node
     * {@code self} would read.
     */
    public static List<Mistake> mistakes(Config config, NodeId self) {
        NodeFiles files = new NodeFiles(config, self);
        files.checkClients();
        files.checkPeers();
        files.checkExpiry(Instant.now());
        files.mistakes.sort(ConfigError.IN_READING_ORDER);
        return Mistake.of(files.mistakes);
    }

    /**
     * Warnings about the certificates and authorities of these nodes that are not valid, or expire soon. Files that
     * cannot be read are left out.
     */
    public static List<String> warnings(Config config, Collection<NodeId> nodes) {
        Instant now = Instant.now();
        List<String> warnings = new ArrayList<>();
        for (NodeId node : nodes) {
            NodeFiles files = new NodeFiles(config, node);
            files.checkClients();
            files.checkPeers();
            files.certificates
                    .keySet()
                    .forEach(certificate -> problem(certificate, now).ifPresent(warnings::add));
        }
        return warnings.stream().distinct().toList();
    }

    private static Optional<String> problem(CertificateValidity certificate, Instant now) {
        return certificate
                .problem(now)
                .map(problem ->
                        problem + "; " + CertificateRenewal.of(certificate).text());
    }

    /**
     * Reports each expired certificate as a mistake. An expired CA certificate is not a mistake, since some TLS
     * implementations accept it.
     */
    private void checkExpiry(Instant now) {
        certificates.forEach((certificate, key) -> {
            if (!certificate.isAuthority() && certificate.hasExpired(now)) {
                mistake(key, "cannot be used: " + problem(certificate, now).orElseThrow());
            }
        });
    }

    private void checkClients() {
        check(ReplicaKeys.USERS, UsersFile::check);
        check(ConfigSchema.NODE_TOKEN_FILE, KvToken::read);
        int known = mistakes.size();
        boolean hasCertificate = check(ConfigSchema.TLS_CERTIFICATE, file -> {});
        boolean hasKey = check(ConfigSchema.TLS_KEY, file -> {});
        if (hasCertificate && hasKey && file(ConfigSchema.TLS_KEY).isPresent()) {
            check(
                    ConfigSchema.TLS_CERTIFICATE,
                    file -> new KvTls(Optional.of(file), file(ConfigSchema.TLS_KEY), Optional.empty()).keyManagers());
        }
        check(ConfigSchema.TLS_TRUST, file -> KvTls.trusting(file).trustManagers());
        if (mistakes.size() == known
                && file(ConfigSchema.TLS_CERTIFICATE).isPresent()
                && file(ConfigSchema.TLS_KEY).isPresent()) {
            KvTls tls = new KvTls(
                    file(ConfigSchema.TLS_CERTIFICATE), file(ConfigSchema.TLS_KEY), file(ConfigSchema.TLS_TRUST));
            tls.load().get().certificates().forEach(each -> certificates.put(each, ConfigSchema.TLS_CERTIFICATE));
        }
    }

    private Optional<Path> file(String key) {
        return NodeConfigs.file(config, key, self);
    }

    /** Whether {@code use} can read the file that {@code key} names, if it names one. */
    private boolean check(String key, Consumer<Path> use) {
        Optional<Path> file = file(key);
        if (file.isEmpty()) {
            return true;
        }
        Optional<SettingProblem> unreadable = SettingProblem.ofUnreadable(key, file.get());
        if (unreadable.isPresent()) {
            mistake(key, unreadable.get().problem());
            return false;
        }
        try {
            use.accept(file.get());
            return true;
        } catch (IllegalArgumentException e) {
            mistake(key, "cannot be used: " + e.getMessage());
            return false;
        }
    }

    private void checkPeers() {
        if (config.isStandalone() || !hasClusterName()) {
            return;
        }
        ClusterId cluster = new ClusterId(config.text(ReplicaKeys.CLUSTER));
        Set<String> checked = new HashSet<>();
        for (PeerPort port : PeerPort.of(config.values(), "")) {
            if (checked.add(port.prefix())) {
                port.fileProblems(cluster, self)
                        .forEach(problem -> mistake(port.prefix() + problem.key(), problem.problem()));
                port.certificates(cluster, self)
                        .forEach(each -> certificates.putIfAbsent(each, port.prefix() + "tls_certificate"));
            }
        }
    }

    private boolean hasClusterName() {
        return config.mistakes().stream().noneMatch(mistake -> mistake.key().equals(ReplicaKeys.CLUSTER));
    }

    private void mistake(String key, String problem) {
        mistakes.add(new ConfigError(config.origin(key), key, problem));
    }
}
