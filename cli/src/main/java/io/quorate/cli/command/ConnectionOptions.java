package io.quorate.cli.command;

import io.quorate.admin.status.ShellWord;
import io.quorate.api.ReplicaNode;
import io.quorate.kv.client.KvClientConfig;
import io.quorate.kv.protocol.access.NamespacePrefix;
import java.lang.reflect.Field;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ScopeType;

/** The options that select a cluster and describe how to connect to it. */
final class ConnectionOptions {
    static final String NAMESPACE = "--namespace";
    static final String NAMESPACE_VARIABLE = "QUORATE_NAMESPACE";

    private static final int TIMEOUT_SECONDS = 10;
    static final Duration DEFAULT_TIMEOUT = Duration.ofSeconds(TIMEOUT_SECONDS);

    @Option(
            names = "--endpoints",
            scope = ScopeType.INHERIT,
            paramLabel = "HOST:PORT",
            description = "The nodes to connect to, separated by commas: servers, or admin ports of an"
                    + " application (default: $QUORATE_ENDPOINTS, or else those of --dir).")
    List<String> endpoints = new ArrayList<>();

    @Option(
            names = "--dir",
            paramLabel = "DIR",
            scope = ScopeType.INHERIT,
            description = "The folder of a cluster, as 'quorate up' or 'quorate init' creates it, or the config file"
                    + " of an application. It supplies the endpoints,"
                    + " the certificate authority and the admin token; other options take"
                    + " precedence (default: $QUORATE_DIR, or else quorate-cluster, if it"
                    + " exists, or else localhost).")
    @Nullable
    Path directory;

    @Option(
            names = NAMESPACE,
            paramLabel = "NAME",
            scope = ScopeType.INHERIT,
            description =
                    "The namespace (default: $QUORATE_NAMESPACE, or else that of the token, the certificate or the port).")
    @Nullable
    String namespace;

    @Option(
            names = "--group",
            paramLabel = "N",
            scope = ScopeType.INHERIT,
            description = "The group, if the nodes are ReplicaNodes with several.")
    @Nullable
    Integer group;

    @Option(
            names = "--protocol",
            paramLabel = "NAME",
            scope = ScopeType.INHERIT,
            completionCandidates = ProtocolNames.class,
            description = "The client protocol: ${COMPLETION-CANDIDATES} (default: ${DEFAULT-VALUE}).")
    String protocol = KvClientConfig.DEFAULT_PROTOCOL;

    @Option(
            names = "--timeout",
            paramLabel = "SECONDS",
            scope = ScopeType.INHERIT,
            description = "How long to wait for nodes (default: " + TIMEOUT_SECONDS + " s).")
    @Nullable
    Integer timeoutSeconds;

    @Option(
            names = "--tls",
            scope = ScopeType.INHERIT,
            description = "Uses TLS, and trusts the JVM's default certificate authorities.")
    boolean tls;

    @Option(
            names = "--tls-trust",
            paramLabel = "FILE",
            scope = ScopeType.INHERIT,
            description = "Uses TLS, and trusts the authorities in this file (PEM or DER).")
    @Nullable
    Path tlsTrust;

    @Option(
            names = "--tls-certificate",
            paramLabel = "FILE",
            scope = ScopeType.INHERIT,
            description = "Uses TLS, and presents this certificate (PEM or DER).")
    @Nullable
    Path tlsCertificate;

    @Option(
            names = "--tls-key",
            paramLabel = "FILE",
            scope = ScopeType.INHERIT,
            description = "The private key of the certificate (PEM or DER), without a password.")
    @Nullable
    Path tlsKey;

    @Option(
            names = "--token-file",
            paramLabel = "FILE",
            scope = ScopeType.INHERIT,
            description = "The file with the token to send (default: $QUORATE_TOKEN_FILE, or the token in"
                    + " $QUORATE_TOKEN).")
    @Nullable
    Path tokenFile;

    @Option(
            names = "--plain-token",
            scope = ScopeType.INHERIT,
            description = "Sends the token to other machines even without TLS.")
    boolean plainToken;

    /** Whether an option is one of the connection options. */
    static boolean includes(OptionSpec option) {
        return option.userObject() instanceof Field field
                && field.getDeclaringClass().equals(ConnectionOptions.class);
    }

    boolean namesCluster() {
        return !endpoints.isEmpty() || directory != null;
    }

    /** The given options that reach the cluster, but for {@code --dir}, quoted and with a space before each. */
    String repeated() {
        return repeated("--endpoints", endpoints.isEmpty() ? null : String.join(",", endpoints))
                + repeated("--group", group)
                + repeated("--protocol", protocol.equals(KvClientConfig.DEFAULT_PROTOCOL) ? null : protocol)
                + (tls ? " --tls" : "")
                + repeated("--tls-trust", tlsTrust)
                + repeated("--tls-certificate", tlsCertificate)
                + repeated("--tls-key", tlsKey)
                + repeated("--token-file", tokenFile)
                + (plainToken ? " --plain-token" : "");
    }

    private static String repeated(String name, @Nullable Object value) {
        return value == null ? "" : " " + name + " " + ShellWord.of(value);
    }

    boolean isTlsGiven() {
        return tls || tlsTrust != null || tlsCertificate != null || tlsKey != null;
    }

    /**
     * Whether any connection option was given. The protocol counts as given only if it differs from
     * {@code usualProtocol}.
     */
    boolean isAnyGiven(String usualProtocol) {
        return namesCluster()
                || namespace != null
                || group != null
                || timeoutSeconds != null
                || isTlsGiven()
                || tokenFile != null
                || plainToken
                || !protocol.equals(usualProtocol);
    }

    /** The namespace that the option or else the environment names. */
    Optional<String> namespace(Map<String, String> environment) {
        Optional<String> name =
                Optional.ofNullable(namespace).or(() -> Variables.value(environment, NAMESPACE_VARIABLE));
        if (name.isPresent() && !NamespacePrefix.isName(name.get())) {
            throw new UsageException(
                    namespaceSource() + " is not 1 to 63 lower case letters, digits and -, with no - at either end");
        }
        if (name.isPresent() && group != null) {
            throw new UsageException(
                    namespaceSource() + " is for servers, and --group for applications: leave one out");
        }
        return name;
    }

    String namespaceSource() {
        return namespace == null ? NAMESPACE_VARIABLE : NAMESPACE;
    }

    /** The value of {@code --group}; empty if it was not given. */
    OptionalInt group() {
        if (group == null) {
            return OptionalInt.empty();
        }
        if (group < 0 || group > ReplicaNode.GROUP_MAX) {
            throw new UsageException("--group " + group + " is not from 0 to " + ReplicaNode.GROUP_MAX);
        }
        if (!protocol.equals(KvClientConfig.DEFAULT_PROTOCOL)) {
            throw new UsageException("--group is for admin ports, which speak only grpc");
        }
        return OptionalInt.of(group);
    }

    /** The value of {@code --timeout}; empty if it was not given. */
    Optional<Duration> timeout() {
        if (timeoutSeconds != null && timeoutSeconds < 1) {
            throw new UsageException("--timeout " + timeoutSeconds + " is less than 1");
        }
        return Optional.ofNullable(timeoutSeconds).map(Duration::ofSeconds);
    }
}
