package io.quorate.cli;

import io.quorate.admin.status.ShellWord;
import io.quorate.api.internal.TypedText;
import io.quorate.cli.command.CommandRunner;
import io.quorate.cli.command.GivenOptions;
import io.quorate.cli.command.UsageException;
import io.quorate.cli.command.Warning;
import io.quorate.cli.local.ClusterFolder;
import io.quorate.cli.local.NewApplicationToml;
import io.quorate.cli.local.NewCluster;
import io.quorate.cli.local.NewPorts;
import io.quorate.config.application.ReplicaReading;
import io.quorate.server.config.Config;
import io.quorate.server.config.ConfigReader;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** The options of {@code init} and {@code up} that describe a new cluster. */
final class NewClusterOptions {

    private static final int NODES = 3;

    /** They leave 7201 and the following ports free for a change of the transport. */
    private static final NewPorts APPLICATION_PORTS = new NewPorts(7_301, 7_101, 7_501);

    @Option(names = "--nodes", paramLabel = "N", description = "How many nodes (default: 3).")
    private @Nullable Integer nodes;

    @Option(names = "--name", paramLabel = "NAME", description = "The cluster's name (default: the folder's).")
    private @Nullable String name;

    @Option(names = "--engine", paramLabel = "NAME", description = "Default: raft.")
    private @Nullable String engine;

    @Option(names = "--transport", paramLabel = "NAME", description = "Default: grpc.")
    private @Nullable String transport;

    @Option(names = "--store", paramLabel = "NAME", description = "Default: rocksdb.")
    private @Nullable String store;

    @Option(
            names = "--host",
            paramLabel = "HOST",
            split = ",",
            description = "The hosts of the nodes: one for all, or one for each (default:" + " localhost).")
    private List<String> hosts = new ArrayList<>();

    @Option(
            names = "--zone",
            paramLabel = "ZONE",
            split = ",",
            description = "The zones of the nodes, which take them in turn (default: none).")
    private List<String> zones = new ArrayList<>();

    @Option(
            names = "--client-port",
            paramLabel = "PORT",
            description = "The client port of the first node; other nodes on the same host use the "
                    + "following ports; 0 picks free ports (default: 50051, or 50061 and so on if"
                    + " another cluster uses the default ports).")
    private @Nullable Integer clientPort;

    @Option(
            names = "--peer-port",
            paramLabel = "PORT",
            description = "Like --client-port, for traffic between nodes (default: 7379).")
    private @Nullable Integer peerPort;

    @Option(
            names = "--http-port",
            paramLabel = "PORT",
            description = "Like --client-port, for the status page and metrics (default: 9400).")
    private @Nullable Integer httpPort;

    @Mixin
    private FrontEndPorts frontEndPorts = new FrontEndPorts();

    @Option(names = "--tls", description = "Creates certificates for mutual TLS between the nodes.")
    private boolean tls;

    @Option(
            names = "--secure",
            description = "Serves only known clients, and only over TLS: creates certificates for "
                    + "nodes, and tokens for the roles admin, write and read.")
    private boolean secure;

    @Option(
            names = "--spare",
            paramLabel = "K",
            description = "With --tls or --secure: certificates for K more nodes that may join later."
                    + " The authority's key is not stored, so any further node needs another"
                    + " authority.")
    private int spares;

    @Option(
            names = "--tls-name",
            paramLabel = "HOST",
            split = ",",
            description = "With --tls or --secure: further host names for every node's certificate, such"
                    + " as that of a load balancer, or *.db.example.")
    private List<String> tlsNames = new ArrayList<>();

    @Option(
            names = "--insecure",
            description = "Lets nodes serve clients on other machines, without encryption or a login.")
    private boolean insecure;

    /** Set by picocli. */
    @Spec(Spec.Target.MIXEE)
    private CommandSpec command = CommandSpec.create();

    /**
     * Writes the config of the new cluster, with its certificates and tokens.
     *
     * @throws UsageException if the options are invalid
     */
    Config writeTo(ClusterFolder folder, boolean overwrite) throws IOException {
        if (!tls && !secure) {
            GivenOptions.of(command).ignore("without --tls or --secure", "--spare", "--tls-name");
        }
        warnAboutVariables(System.getenv());
        try {
            return newCluster(folder).writeTo(folder, overwrite);
        } catch (IllegalArgumentException e) {
            throw new UsageException(CommandRunner.message(e));
        }
    }

    /** As {@link #writeTo}, for an application, which always gets certificates and users. */
    ReplicaReading writeApplicationTo(ClusterFolder folder, boolean overwrite, int adminPort) throws IOException {
        GivenOptions given = GivenOptions.of(command);
        given.refuse("is only for servers", "--store", "--zone", "--insecure");
        if (!frontEndPorts.given().isEmpty()) {
            throw new UsageException(FrontEndPorts.names() + " are only for servers");
        }
        warnAboutVariables(System.getenv());
        try {
            return newCluster(folder, APPLICATION_PORTS, Map.of(NewApplicationToml.ADMIN, adminPort), true)
                    .writeApplicationTo(folder, overwrite);
        } catch (IllegalArgumentException e) {
            throw new UsageException(CommandRunner.message(e));
        }
    }

    /**
     * Warns about each option that an environment variable overrides. Options are written into the config, and
     * variables take precedence over the config.
     */
    private void warnAboutVariables(Map<String, String> environment) {
        requested().forEach((key, value) -> {
            String variable = ConfigReader.environmentName(key);
            String other = environment.get(variable);
            if (value != null && other != null && !spelled(key, other).equals(value)) {
                Warning.print(
                        command.commandLine().getErr(),
                        "%s is '%s', not '%s', as long as %s is set".formatted(key, other, value, variable));
            }
        });
    }

    private static String spelled(String key, String value) {
        return key.equals("cluster.name") ? value : TypedText.word(value);
    }

    /** The values that the options give to settings; null for an option that was not given. */
    private Map<String, @Nullable Object> requested() {
        Map<String, @Nullable Object> requested = new TreeMap<>();
        requested.put("cluster.name", name);
        requested.put("consensus.engine", engine);
        requested.put("consensus.transport", transport);
        requested.put("kv.store", store);
        return requested;
    }

    private NewCluster newCluster(ClusterFolder folder) {
        int count = nodes == null ? NODES : nodes;
        boolean isDefault = hosts.isEmpty() && clientPort == null && peerPort == null;
        NewPorts ports = isDefault && httpPort == null
                ? NewPorts.free(count, frontEndPorts.given().values())
                : NewPorts.DEFAULT;
        return newCluster(folder, ports, frontEndPorts.given(), secure);
    }

    private NewCluster newCluster(
            ClusterFolder folder, NewPorts ports, Map<String, Integer> otherPorts, boolean isSecure) {
        return new NewCluster(
                name == null ? nameOf(folder) : name,
                hosts.isEmpty() ? List.of("localhost") : hosts,
                zones,
                nodes == null ? NODES : nodes,
                spares,
                tlsNames,
                engine == null ? "raft" : engine,
                transport == null ? "grpc" : transport,
                store == null ? "rocksdb" : store,
                clientPort == null ? ports.client() : clientPort,
                peerPort == null ? ports.peer() : peerPort,
                httpPort == null ? ports.http() : httpPort,
                otherPorts,
                tls,
                isSecure,
                insecure);
    }

    private static String nameOf(ClusterFolder folder) {
        String name = String.valueOf(folder.path().getFileName());
        String simple = name.replaceAll("[^A-Za-z0-9._-]", "-");
        return simple.isEmpty() || simple.length() > 64 ? "quorate" : simple;
    }

    /**
     * Checks that the options match the cluster that exists already.
     *
     * @throws UsageException if one does not match
     */
    void requireSame(ClusterFolder folder, Config config) {
        requested()
                .forEach((key, value) ->
                        requireSame(folder, key, value, config.values().getOrDefault(key, "")));
        if (nodes != null && nodes != config.members().size()) {
            throw new UsageException(
                    "%1$s holds a cluster already, and the number of nodes is '%2$s' there, not '%3$s'; to change it while it runs: quorate cluster resize %3$s --dir %4$s"
                            .formatted(folder.path(), config.members().size(), nodes, ShellWord.of(folder.path())));
        }
        if (tls
                || secure
                || insecure
                || spares > 0
                || !tlsNames.isEmpty()
                || !hosts.isEmpty()
                || !zones.isEmpty()
                || clientPort != null
                || peerPort != null
                || httpPort != null
                || !frontEndPorts.given().isEmpty()) {
            throw new UsageException(
                    "%s holds a cluster already: leave out the options for a new one (--host, --zone, --client-port, --peer-port, --http-port, %s, --tls, --secure, --spare, --tls-name, --insecure)"
                            .formatted(folder.path(), FrontEndPorts.names()));
        }
    }

    private static void requireSame(ClusterFolder folder, String what, @Nullable Object requested, Object found) {
        if (requested != null && !requested.equals(found)) {
            throw new UsageException("%s holds a cluster already, and %s is '%s' there, not '%s'"
                    .formatted(folder.path(), what, found, requested));
        }
    }
}
