package io.quorate.cli.command;

import io.quorate.cli.local.ApplicationFile;
import io.quorate.config.application.Port;
import io.quorate.config.application.ReplicaReading;
import io.quorate.config.reader.ConfigError;
import io.quorate.config.reader.ReplicaKeys;
import io.quorate.kv.protocol.KvTls;
import io.quorate.server.config.ClientProtocols;
import io.quorate.server.config.Config;
import io.quorate.server.config.ConfigReader;
import io.quorate.server.config.Mistake;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * The ports at which commands reach the nodes of a config. A command needs only the members, so other mistakes in the
 * config do not stop it, unless they concern TLS.
 */
sealed interface ConfiguredPorts {

    static ConfiguredPorts in(Path file) {
        Config config = new ConfigReader().readFile(file, System.getenv());
        // An application's file with admin ports has keys that a server refuses.
        return !config.mistakes().isEmpty() && ApplicationFile.isOne(file)
                ? new OfApplication(ApplicationFile.read(file))
                : new OfServers(config);
    }

    String cluster();

    List<String> endpoints(String protocol);

    /** What a command trusts; empty if the ports have no TLS. */
    Optional<KvTls> tls();

    /** The servers' ports for clients. */
    record OfServers(Config config) implements ConfiguredPorts {
        private static final List<String> TLS_FILES = List.of("server.tls_certificate", "server.tls_trust");

        public OfServers {
            if (config.members().isEmpty() && !config.mistakes().isEmpty()) {
                throw new UsageException(config.mistakes().getFirst().toString());
            }
        }

        private String value(String key) {
            return config.values().getOrDefault(key, "");
        }

        @Override
        public String cluster() {
            return value(ReplicaKeys.CLUSTER);
        }

        @Override
        public List<String> endpoints(String protocol) {
            return config.members().stream()
                    .map(member -> member.clientAddress(protocol))
                    .filter(address -> !address.isEmpty())
                    .toList();
        }

        @Override
        public Optional<KvTls> tls() {
            // A file that is named but unknown here must not turn into a connection without TLS.
            for (Mistake mistake : config.mistakes()) {
                if (TLS_FILES.contains(mistake.key()) && value(mistake.key()).isEmpty()) {
                    throw new UsageException(mistake.toString());
                }
            }
            Optional<Path> trust = Optional.of(value("server.tls_trust"))
                    .filter(file -> !file.isEmpty())
                    .map(Path::of);
            return value("server.tls_certificate").isEmpty()
                    ? Optional.empty()
                    : Optional.of(new KvTls(Optional.empty(), Optional.empty(), trust));
        }
    }

    /** An application's admin ports. */
    record OfApplication(ReplicaReading config) implements ConfiguredPorts {
        public OfApplication {
            for (ConfigError mistake : config.mistakes()) {
                if (config.members().isEmpty() || mistake.key().matches("tls\\b.*|admin\\.tls.*")) {
                    throw new UsageException(mistake.toString());
                }
            }
        }

        @Override
        public String cluster() {
            return config.values().getOrDefault(ReplicaKeys.CLUSTER, "");
        }

        @Override
        public List<String> endpoints(String protocol) {
            if (!protocol.equals(ClientProtocols.MAIN)) {
                throw new UsageException("the admin ports of an application speak only " + ClientProtocols.MAIN);
            }
            return config.endpoints(Port.ADMIN);
        }

        @Override
        public Optional<KvTls> tls() {
            return config.hasAdminTls()
                    ? Optional.of(new KvTls(Optional.empty(), Optional.empty(), config.adminTrust()))
                    : Optional.empty();
        }
    }
}
