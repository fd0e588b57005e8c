package io.quorate.cli.command;

import io.quorate.admin.status.CommandOptions;
import io.quorate.admin.status.ShellWord;
import io.quorate.cli.local.ClusterFolder;
import io.quorate.kv.client.KvAdmin;
import io.quorate.kv.client.KvClient;
import io.quorate.kv.client.KvClientConfig;
import io.quorate.kv.client.LongOperations;
import io.quorate.kv.protocol.namespace.NamespaceRouter;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Spec;

/**
 * Creates the clients of a command that calls a cluster. It is a picocli mixin that adds the {@link ConnectionOptions}
 * to the command. From those options it derives the {@link TargetCluster}, the {@link Credentials} and the
 * {@link SharedTimeout} of the clients.
 */
public final class Endpoints {

    /** Marks a command that connects to a running cluster only if {@code --endpoints} or {@code --dir} is given. */
    public interface AskedByNameOnly {}

    /** Marks a command that concerns all namespaces, and so refuses to be given one. */
    public interface WholeCluster {}

    @Mixin
    private ConnectionOptions options = new ConnectionOptions();

    /** Set by picocli. */
    @Spec(Spec.Target.MIXEE)
    private @Nullable CommandSpec command;

    private final SharedTimeout time = new SharedTimeout();

    /** For a line of {@code kv shell}, the endpoints of the shell itself; otherwise null. */
    private final @Nullable Endpoints shell;

    private @Nullable TargetCluster target;

    /** The config that was created last, with the full timeout. */
    private @Nullable KvClientConfig lastConfig;

    /** The cluster that all clients of the command stay with; null until the first config. */
    private @Nullable Supplier<String> cluster;

    public Endpoints() {
        this(null);
    }

    private Endpoints(@Nullable Endpoints shell) {
        this.shell = shell;
    }

    /** Creates the mixin for one line of a shell that was opened with these endpoints. */
    public Endpoints forShellLine() {
        Endpoints line = new Endpoints(this);
        line.options.protocol = protocol();
        return line;
    }

    /** The endpoints in effect: those of the shell for one of its lines, otherwise these. */
    public Endpoints effective() {
        return shell == null ? this : shell;
    }

    /** The endpoints in effect for a command, which may be those of a parent command. */
    static Optional<Endpoints> of(CommandSpec command) {
        for (CommandSpec spec = command; spec != null; spec = spec.parent()) {
            for (CommandSpec mixin : spec.mixins().values()) {
                if (mixin.userObject() instanceof Endpoints endpoints) {
                    return Optional.of(endpoints.effective());
                }
            }
        }
        return Optional.empty();
    }

    /** Whether {@code --endpoints} or {@code --dir} was given. */
    public boolean nameCluster() {
        return options.namesCluster();
    }

    /** Whether any connection option was given. In a shell, only the current line counts. */
    public boolean isGiven() {
        return options.isAnyGiven(shell == null ? KvClientConfig.DEFAULT_PROTOCOL : shell.protocol());
    }

    public String protocol() {
        return options.protocol;
    }

    /** The value of {@code --group}; empty if it was not given. */
    public OptionalInt group() {
        return options.group();
    }

    /** The further namespace that {@code --namespace} or the environment names. */
    public Optional<String> namespace() {
        return effective().options.namespace(System.getenv()).filter(name -> !name.equals(NamespaceRouter.DEFAULT));
    }

    /** Whether the command was given one namespace, also {@code default}, or one group. */
    public boolean isNarrowed() {
        return effective().options.namespace(System.getenv()).isPresent() || group().isPresent();
    }

    /** Refuses a command that would ignore the namespace, and act on all of them. */
    void requireUseOfNamespace(CommandSpec invoked) {
        OptionSpec option = invoked.findOption(ConnectionOptions.NAMESPACE);
        boolean isIgnored = invoked.userObject() instanceof WholeCluster
                || (option != null && InheritedOptions.isUnused(invoked, option));
        if (isIgnored && namespace().isPresent()) {
            throw new UsageException(
                    "'%s' is not for one namespace, but %s names %s: nothing was done; repeat it without that"
                            .formatted(
                                    invoked.name(),
                                    effective().options.namespaceSource(),
                                    namespace().get()));
        }
    }

    public TargetCluster target() {
        if (target == null) {
            target = TargetCluster.find(
                    options.endpoints,
                    options.directory,
                    options.protocol,
                    System.getenv(),
                    new ClusterFolder(ClusterFolder.DEFAULT_PATH));
        }
        return target;
    }

    /** The options with which an offered command reaches the same cluster and namespace as this one. */
    public CommandOptions commandOptions() {
        return new CommandOptions(
                CommandOptions.NAME,
                options.directory == null ? "" : " --dir " + ShellWord.of(new ClusterFolder(options.directory).path()),
                options.repeated(),
                Objects.requireNonNullElse(options.namespace, ""));
    }

    /** A command such as {@code quorate cluster promote 4}, completed with the {@link #commandOptions}. */
    public String offer(String command) {
        return commandOptions().complete(command);
    }

    /** Explains why no node has answered the last calls, and what to do. Probes their ports. */
    String diagnose() {
        ConnectionDiagnosis diagnosis = new ConnectionDiagnosis(lastConfig == null ? config() : lastConfig);
        return diagnosis.reason() + "; " + diagnosis.advice(target().isStartable(), commandOptions());
    }

    /** The timeout of the command. */
    public Duration timeout() {
        return options.timeout().orElse(ConnectionOptions.DEFAULT_TIMEOUT);
    }

    /** How long a node may be silent, and its snapshot or digest may show no progress. */
    Duration standstill() {
        return options.timeout().orElse(LongOperations.STANDSTILL);
    }

    /** Restarts the timeout, for a command that sends requests repeatedly. */
    public void restartTimeout() {
        effective().time.restart();
    }

    /**
     * Gives each call the full timeout, until {@link #restartTimeout} is called. For commands that make an unlimited
     * number of calls.
     */
    public void limitEachCall() {
        effective().time.applyToEachCall();
    }

    public boolean isTimeLeft() {
        return !time.isOver(timeout());
    }

    /** A config for calls that start now. Its timeout is what remains of the command's. */
    public KvClientConfig config() {
        return config(ConnectionOptions.DEFAULT_TIMEOUT);
    }

    /** Like {@link #config()}, with another default for {@code --timeout}. */
    public KvClientConfig config(Duration defaultTimeout) {
        KvClientConfig full = configWith(options.timeout().orElse(defaultTimeout));
        return withTimeout(full, time.left(full.timeout()));
    }

    /** A config with the whole timeout, which begins again. For calls that may outlast it. */
    public KvClientConfig configAfresh() {
        restartTimeout();
        return configWith(timeout());
    }

    /**
     * A config for one of several calls, which share what remains of {@code --timeout} equally. Without that option,
     * they share the default timeout.
     */
    public KvClientConfig configForPart(int calls) {
        KvClientConfig all = options.timeout().isEmpty() ? configWith(timeout()) : config();
        return withTimeout(all, all.timeout().dividedBy(calls));
    }

    private KvClientConfig configWith(Duration timeout) {
        Credentials credentials = new Credentials(options, target().folder(), System.getenv());
        List<String> endpoints = target().endpoints();
        if (lastConfig == null && command != null) {
            PrintWriter err = command.commandLine().getErr();
            ConfigFiles.printWarnings(Variables.misspelled(System.getenv(), command), err);
            ConfigFiles.printWarnings(UsageException.ifInvalid(credentials::warnings), err);
        }
        KvClientConfig own = UsageException.ifInvalid(
                () -> new KvClientConfig(endpoints, timeout, true, protocol(), credentials.security()));
        lastConfig = own.as(own.security().naming(effective().cluster(own)));
        return lastConfig;
    }

    private Supplier<String> cluster(KvClientConfig first) {
        if (cluster == null) {
            cluster =
                    target().named(first).sharingCluster(this::warn).security().cluster();
        }
        return cluster;
    }

    private void warn(String text) {
        if (command != null) {
            Warning.print(command.commandLine().getErr(), text);
        }
    }

    /** A copy of a config whose clients each take the cluster that their endpoints belong to. */
    public KvClientConfig inAnyCluster(KvClientConfig config) {
        return target().named(new KvClientConfig(
                config.endpoints(),
                config.timeout(),
                config.followLeader(),
                config.protocol(),
                config.security().naming(() -> "")));
    }

    /** A copy of a config with another timeout. */
    public static KvClientConfig withTimeout(KvClientConfig config, Duration timeout) {
        return new KvClientConfig(
                config.endpoints(), timeout, config.followLeader(), config.protocol(), config.security());
    }

    /** A client whose calls share the command's timeout. */
    public KvClient connect() {
        return UsageException.ifInvalid(() -> KvClient.create(configWith(timeout()), this::left));
    }

    /** An admin client whose calls share the command's timeout. Checks the cluster's name first. */
    public KvAdmin connectAdmin() {
        requireSameCluster();
        return UsageException.ifInvalid(() -> KvAdmin.create(configWith(timeout()), this::left));
    }

    private Duration left() {
        return time.left(timeout());
    }

    /** Creates a client, and reports an unusable TLS file as a {@link UsageException}. */
    public static KvClient create(KvClientConfig config) {
        return UsageException.ifInvalid(() -> KvClient.create(config));
    }

    /**
     * Throws a {@link UsageException} if the endpoints come from a cluster's folder, but a different cluster answers at
     * them.
     */
    public void requireSameCluster(KvClient client) {
        target().requireExpectedName(client);
    }

    /** Like {@link #requireSameCluster(KvClient)}, over a separate connection. */
    public void requireSameCluster() {
        if (target().hasExpectedName()) {
            try (KvClient client = connect()) {
                requireSameCluster(client);
            }
        }
    }
}
