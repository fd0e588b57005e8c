package io.quorate.cli.command;

import io.quorate.api.NodeId;
import io.quorate.cli.local.ClusterFolder;
import io.quorate.kv.client.KvAdmin;
import io.quorate.kv.client.KvClient;
import io.quorate.kv.client.KvClientConfig;
import io.quorate.kv.protocol.KvSecurity;
import io.quorate.kv.protocol.KvTls;
import io.quorate.kv.protocol.KvToken;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ScopeType;

/** Where the server is: options that several commands share. */
public final class Endpoints {

    private static final int TIMEOUT_SECONDS = 10;

    /** A command that asks a running cluster only if one of these options names it. */
    public interface AskedByNameOnly {}

    @Option(
            names = "--endpoints",
            scope = ScopeType.INHERIT,
            paramLabel = "HOST:PORT",
            description =
                    "Nodes to ask, separated by commas (default: $QUORATE_ENDPOINTS, or else those"
                            + " of --dir).")
    private List<String> endpoints = new ArrayList<>();

    @Option(
            names = "--protocol",
            paramLabel = "NAME",
            scope = ScopeType.INHERIT,
            completionCandidates = ProtocolNames.class,
            description =
                    "How to talk to them: ${COMPLETION-CANDIDATES} (default: ${DEFAULT-VALUE}).")
    private String protocol = KvClientConfig.DEFAULT_PROTOCOL;

    @Option(
            names = "--timeout",
            paramLabel = "SECONDS",
            scope = ScopeType.INHERIT,
            description = "How long to wait for nodes (default: " + TIMEOUT_SECONDS + " s).")
    private @Nullable Integer timeoutSeconds;

    @Option(
            names = "--tls",
            scope = ScopeType.INHERIT,
            description = "Uses TLS, and trusts the authorities that this Java trusts.")
    private boolean tls;

    @Option(
            names = "--tls-trust",
            paramLabel = "FILE",
            scope = ScopeType.INHERIT,
            description = "Uses TLS, and trusts the authorities in this file (PEM or DER).")
    private @Nullable Path tlsTrust;

    @Option(
            names = "--tls-certificate",
            paramLabel = "FILE",
            scope = ScopeType.INHERIT,
            description = "Uses TLS, and presents this certificate (PEM or DER).")
    private @Nullable Path tlsCertificate;

    @Option(
            names = "--tls-key",
            paramLabel = "FILE",
            scope = ScopeType.INHERIT,
            description = "The private key of the certificate (PEM or DER), without a password.")
    private @Nullable Path tlsKey;

    @Option(
            names = "--token-file",
            paramLabel = "FILE",
            scope = ScopeType.INHERIT,
            description =
                    "The file of the token to send (default: $QUORATE_TOKEN_FILE, or the token in"
                            + " $QUORATE_TOKEN).")
    private @Nullable Path tokenFile;

    @Option(
            names = "--plain-token",
            scope = ScopeType.INHERIT,
            description = "Sends the token to other machines even without TLS.")
    private boolean plainToken;

    @Option(
            names = "--dir",
            paramLabel = "DIR",
            scope = ScopeType.INHERIT,
            description =
                    "The folder of a cluster, as 'quorate up' makes it: asks its nodes, trusts its"
                            + " authority, and sends its admin's token. Other options take"
                            + " precedence (default: $QUORATE_DIR, or else quorate-cluster, if it"
                            + " is there, or else localhost).")
    private @Nullable Path directory;

    private @Nullable AskedCluster asked;

    private final SharedTimeout time = new SharedTimeout();

    /** The last requested config. */
    private @Nullable KvClientConfig used;

    /** The endpoints of the shell, for its lines; null on the command line. */
    private final @Nullable Endpoints opened;

    public Endpoints() {
        this(null);
    }

    private Endpoints(@Nullable Endpoints opened) {
        this.opened = opened;
    }

    /** The options of a line of a shell that was opened with these. */
    public Endpoints ofLine() {
        return new Endpoints(this);
    }

    /** These, or for a line of a shell those with which it was opened. */
    public Endpoints opened() {
        return opened == null ? this : opened;
    }

    /** The options of a command, or of the one that it belongs to. */
    static Optional<Endpoints> of(CommandSpec command) {
        for (CommandSpec spec = command; spec != null; spec = spec.parent()) {
            for (CommandSpec mixin : spec.mixins().values()) {
                if (mixin.userObject() instanceof Endpoints endpoints) {
                    return Optional.of(endpoints.opened());
                }
            }
        }
        return Optional.empty();
    }

    private boolean isTlsGiven() {
        return tls || tlsTrust != null || tlsCertificate != null || tlsKey != null;
    }

    private Optional<KvTls> tls() {
        return isTlsGiven()
                ? Optional.of(
                        new KvTls(
                                Optional.ofNullable(tlsCertificate),
                                Optional.ofNullable(tlsKey),
                                Optional.ofNullable(tlsTrust)))
                : asked().folder().flatMap(FolderAccess::tls);
    }

    /** Whether they name a cluster, and not just how to talk to one. */
    public boolean nameCluster() {
        return !endpoints.isEmpty() || directory != null;
    }

    /** Whether any of these options was given. */
    public boolean isGiven() {
        return !endpoints.isEmpty()
                || directory != null
                || timeoutSeconds != null
                || isTlsGiven()
                || tokenFile != null
                || plainToken
                || !protocol.equals(KvClientConfig.DEFAULT_PROTOCOL);
    }

    AskedCluster asked() {
        if (asked == null) {
            asked =
                    AskedCluster.find(
                            endpoints,
                            directory,
                            protocol,
                            System.getenv(),
                            new ClusterFolder(ClusterFolder.AT_HAND));
        }
        return asked;
    }

    /** The options that name the same cluster in another command; empty if it needs none. */
    public String again() {
        if (directory != null) {
            return " --dir " + ShellWord.of(new ClusterFolder(directory).path());
        }
        return endpoints.isEmpty() ? "" : " --endpoints " + String.join(",", addresses());
    }

    /** The command that starts the cluster; empty if it was named by its endpoints. */
    Optional<String> startCommand() {
        boolean isNamed =
                !endpoints.isEmpty() || System.getenv().containsKey(ClusterFolder.OTHER_VARIABLE);
        return isNamed ? Optional.empty() : Optional.of("quorate up" + again());
    }

    /**
     * The command that starts a node again; empty unless 'quorate up' started it, and it has ended.
     */
    public Optional<String> restartCommand(int node) {
        return asked().folder()
                .filter(folder -> folder.hasEnded(NodeId.of(node)))
                .flatMap(folder -> startCommand());
    }

    /**
     * The config file in the cluster's folder, if it lacks the member with this address for
     * clients.
     */
    public Optional<Path> configWithout(String clientAddress) {
        return asked().folder()
                .filter(
                        folder ->
                                !clientAddress.isEmpty()
                                        && !folder.endpoints(protocol).contains(clientAddress))
                .map(folder -> new ClusterFolder(folder.path()).config());
    }

    /** The config of the calls that were made. */
    KvClientConfig used() {
        return used == null ? config() : used;
    }

    /** The cluster of the folder by which the nodes were found; empty if they were named. */
    private Optional<String> expectedCluster() {
        return endpoints.isEmpty()
                ? asked().folder().map(FolderAccess::cluster).filter(name -> !name.isEmpty())
                : Optional.empty();
    }

    /**
     * Checks that the nodes are those of the folder by which they were found: another cluster may
     * use its ports by now.
     *
     * @throws UsageException if they belong to another cluster
     */
    public void requireSameCluster(KvClient client) {
        expectedCluster().ifPresent(wanted -> require(wanted, client));
    }

    /** The same over a connection of its own, if there is anything to check. */
    public void requireSameCluster() {
        if (expectedCluster().isPresent()) {
            try (KvClient client = connect()) {
                requireSameCluster(client);
            }
        }
    }

    private void require(String wanted, KvClient client) {
        String found = client.status(false).join().getCluster();
        if (!found.equals(wanted)) {
            throw new UsageException(
                    "at "
                            + String.join(", ", addresses())
                            + " runs cluster "
                            + found
                            + ", and not "
                            + wanted
                            + " of "
                            + asked().folder().map(FolderAccess::path).orElseThrow()
                            + ": nothing was done");
        }
    }

    public String protocol() {
        return protocol;
    }

    public List<String> addresses() {
        return asked().endpoints();
    }

    public KvClientConfig config() {
        return config(Duration.ofSeconds(TIMEOUT_SECONDS));
    }

    public Duration timeout() {
        return timeout(Duration.ofSeconds(TIMEOUT_SECONDS));
    }

    private Duration timeout(Duration usual) {
        if (timeoutSeconds != null && timeoutSeconds < 1) {
            throw new UsageException("--timeout " + timeoutSeconds + " is not from 1 up");
        }
        return timeoutSeconds == null ? usual : Duration.ofSeconds(timeoutSeconds);
    }

    /** Restarts the timeout, for a command that sends requests repeatedly. */
    public void beginAgain() {
        opened().time.beginAgain();
    }

    /** Gives each call the whole timeout until {@link #beginAgain}: for work of any length. */
    public void limitEachCall() {
        opened().time.giveToEachCall();
    }

    private Duration left() {
        return time.left(timeout());
    }

    /**
     * For calls that begin now: it has the rest of the command's timeout.
     *
     * @param usual the timeout if none was given
     */
    public KvClientConfig config(Duration usual) {
        KvClientConfig whole = whole(usual);
        return within(whole, time.left(whole.timeout()));
    }

    private KvClientConfig whole(Duration usual) {
        try {
            used = new KvClientConfig(addresses(), timeout(usual), true, protocol, security());
            return used;
        } catch (IllegalArgumentException e) {
            throw new UsageException(CommandRunner.message(e));
        }
    }

    private static KvClientConfig within(KvClientConfig config, Duration timeout) {
        return new KvClientConfig(
                config.endpoints(), timeout, true, config.protocol(), config.security());
    }

    /** Whether there is time to ask once more. */
    public boolean isTimeLeft() {
        return !time.isOver(timeout());
    }

    /**
     * For one of several long calls that share the time that was given, and else have their own.
     */
    public KvClientConfig configForShare(int parts) {
        return configForPart(timeoutSeconds == null ? 1 : parts);
    }

    /** The same for one of several calls of equal length that are still to make. */
    public KvClientConfig configForPart(int parts) {
        KvClientConfig all = timeoutSeconds == null ? whole(timeout()) : config();
        return within(all, all.timeout().dividedBy(parts));
    }

    private KvSecurity security() {
        return new KvSecurity(tls(), token(System.getenv()), plainToken, false);
    }

    private Optional<KvToken> token(Map<String, String> environment) {
        // A token from the user's variables may belong to another cluster, so it must not go to a
        // cluster that the user has not named.
        boolean isFound = directory == null && asked().folder().isPresent();
        return Optional.ofNullable(tokenFile)
                .map(KvToken::read)
                .or(
                        () ->
                                isFound
                                        ? asked().folder().flatMap(FolderAccess::token)
                                        : Optional.empty())
                .or(() -> given(environment))
                .or(() -> asked().folder().flatMap(FolderAccess::token));
    }

    private static Optional<KvToken> given(Map<String, String> environment) {
        return Variables.value(environment, "QUORATE_TOKEN_FILE")
                .map(Path::of)
                .map(KvToken::read)
                .or(
                        () ->
                                Variables.value(environment, "QUORATE_TOKEN")
                                        .map(text -> token("QUORATE_TOKEN", text)));
    }

    private static KvToken token(String variable, String text) {
        try {
            return KvToken.of(text);
        } catch (IllegalArgumentException e) {
            throw new UsageException(variable + ": " + e.getMessage());
        }
    }

    /**
     * A client for administration, whose calls share the command's timeout.
     *
     * @throws UsageException if a file of TLS cannot be used, or another cluster has the addresses
     */
    public KvAdmin connectAdmin() {
        requireSameCluster();
        return made(config -> KvAdmin.create(config, this::left), whole(timeout()));
    }

    /** A client whose calls share the command's timeout. */
    public KvClient connect() {
        return made(config -> KvClient.create(config, this::left), whole(timeout()));
    }

    /**
     * A client.
     *
     * @throws UsageException if a file of TLS cannot be used
     */
    public static KvClient create(KvClientConfig config) {
        return made(KvClient::create, config);
    }

    private static <C> C made(Function<KvClientConfig, C> maker, KvClientConfig config) {
        try {
            return maker.apply(config);
        } catch (IllegalArgumentException e) {
            throw new UsageException(CommandRunner.message(e));
        }
    }
}
