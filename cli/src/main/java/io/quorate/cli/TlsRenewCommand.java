package io.quorate.cli;

import io.quorate.admin.json.Json;
import io.quorate.api.HostPort;
import io.quorate.api.Settings;
import io.quorate.cli.command.Amount;
import io.quorate.cli.command.ConfigFiles;
import io.quorate.cli.command.ExitCode;
import io.quorate.cli.command.JsonCommand;
import io.quorate.cli.command.UsageException;
import io.quorate.cli.local.ApplicationFile;
import io.quorate.cli.local.ClusterFolder;
import io.quorate.cli.local.FolderMembers;
import io.quorate.cli.tls.Renewal;
import io.quorate.config.application.ReplicaReading;
import io.quorate.config.reader.PeerPort;
import io.quorate.config.reader.ReplicaKeys;
import io.quorate.server.config.Mistake;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code quorate tls renew}. */
@Command(
        name = "renew",
        description = {
            "Replaces the certificates of a cluster's folder, while its nodes run or not.",
            "The key of their authority was never stored, so a new authority replaces it in tls/ca.crt."
                    + " Clients with a copy of that file need the new one: use --prepare first, hand it out,"
                    + " and then renew. Repeat the command if it was cut short.",
            "Nodes on several machines need three runs, with a copy of the files after each: one with --prepare, a plain one, and one with --finish."
        },
        footer = {"  quorate tls renew", "  quorate tls renew --dir my-cluster --prepare --days 825"})
final class TlsRenewCommand extends JsonCommand {

    private static final String RELOAD = "tls_reload";
    private static final int DAYS = 3_650;
    private static final int DAYS_MAX = 36_500;

    /**
     * The extra wait for a reload. It covers the interval at which the client ports check their TLS files, and the
     * reload itself.
     */
    private static final Duration RELOAD_MARGIN = Duration.ofSeconds(2);

    @Mixin
    private FolderOption option = new FolderOption();

    @Option(
            names = "--days",
            paramLabel = "N",
            description = "Days until the new certificates expire (default: " + DAYS + ").")
    private @Nullable Integer days;

    @Option(names = "--prepare", description = "Only adds the new authority to tls/ca.crt. The next renewal uses it.")
    private boolean prepare;

    @Option(
            names = "--finish",
            description = "Only removes the old authority from tls/ca.crt, once every machine has its new certificate.")
    private boolean finish;

    /** The step of the renewal that this command has reached. */
    private enum State {
        PREPARED,
        INSTALLED,
        RENEWED
    }

    /**
     * What a renewal needs to know of a config.
     *
     * @param probes for each node, an address at which it listens while it runs
     * @param reload how often a node looks for new files
     */
    private record Nodes(
            ClusterFolder folder, String name, boolean areOnOneMachine, List<String> probes, Duration reload) {}

    @Override
    public Integer call() throws IOException, InterruptedException {
        ClusterFolder folder = option.folder();
        if (!folder.hasConfig()) {
            throw new UsageException("there is no cluster in " + folder.path());
        }
        if (days != null && (days < 1 || days > DAYS_MAX)) {
            throw new UsageException("--days is not from 1 to " + DAYS_MAX);
        }
        if (prepare && finish) {
            throw new UsageException("--prepare and --finish are the first and the last step: give one");
        }
        Nodes cluster = ApplicationFile.isOne(folder.config()) ? ofApplication(folder) : ofServers(folder);
        return folder.exclusively(() -> renew(cluster, new Renewal(folder.path().resolve("tls"))));
    }

    private static Nodes ofServers(ClusterFolder folder) {
        LocalCluster cluster = LocalCluster.read(folder);
        return new Nodes(
                folder,
                cluster.name(),
                new FolderMembers(folder).areOnOneMachine(),
                List.copyOf(cluster.endpoints().values()),
                peerReload(cluster.config().values()));
    }

    private static Nodes ofApplication(ClusterFolder folder) {
        ReplicaReading config = ApplicationFile.read(folder.config());
        ConfigFiles.refuse(Mistake.of(config.mistakes()));
        List<HostPort> peers = config.members().stream()
                .flatMap(member -> HostPort.findLenient(member.text("address")).stream())
                .toList();
        List<String> hosts = peers.stream().map(HostPort::host).distinct().toList();
        return new Nodes(
                folder,
                config.values().getOrDefault(ReplicaKeys.CLUSTER, ""),
                hosts.size() == 1 || hosts.stream().allMatch(HostPort::isLoopback),
                peers.stream().map(HostPort::toString).toList(),
                peerReload(config.values()));
    }

    private int renew(Nodes cluster, Renewal renewal) throws IOException, InterruptedException {
        int count = renewal.renewable().size();
        if (count == 0) {
            throw new UsageException(
                    cluster.folder().path()
                            + " has no certificates that 'quorate init' has created; renew others at their authority, and replace their files");
        }
        if (days != null && renewal.isPrepared()) {
            throw new UsageException(
                    "certificates until " + renewal.notAfter() + " are prepared already: leave out --days");
        }
        boolean isLocal = cluster.areOnOneMachine();
        requireEarlierSteps(renewal, isLocal);
        renewal.prepare(cluster.name(), Duration.ofDays(days == null ? DAYS : days));
        Instant notAfter = renewal.notAfter();
        State state = advance(cluster, renewal, isLocal);
        Json result = new Json()
                .put("certificates", count)
                .put("expires", notAfter.toString())
                .put("authorities", renewal.authorities())
                .put("state", word(state));
        report(result, () -> print(state, renewal, Amount.of(count, "certificates") + ", valid until " + notAfter));
        return ExitCode.DONE;
    }

    private void requireEarlierSteps(Renewal renewal, boolean isLocal) throws IOException {
        if (!isLocal && !prepare && !renewal.isPrepared()) {
            throw new UsageException(
                    "the nodes are on several machines, which must trust the new authority first: run quorate tls renew --prepare"
                            + option.again());
        }
        if (finish && !renewal.isInstalled()) {
            throw new UsageException("no new certificates are installed: run quorate tls renew" + option.again());
        }
    }

    private State advance(Nodes cluster, Renewal renewal, boolean isLocal) throws IOException, InterruptedException {
        if (prepare) {
            return State.PREPARED;
        }
        if (!finish) {
            awaitReload(cluster, "trust the new authority");
            renewal.install();
            if (!isLocal) {
                return State.INSTALLED;
            }
        }
        awaitReload(cluster, "present their new certificates");
        renewal.finish();
        return State.RENEWED;
    }

    private static String word(State state) {
        return state.name().toLowerCase(Locale.ROOT);
    }

    private void print(State state, Renewal renewal, String certificates) {
        out().println(word(state) + " " + certificates);
        out().println(
                        state == State.INSTALLED
                                ? "copy each node's certificate and key to its machine"
                                : "give " + renewal.authorities() + " to all who have a copy of it");
        if (state != State.RENEWED) {
            printHint("then: quorate tls renew" + (state == State.INSTALLED ? " --finish" : "") + option.again());
        }
    }

    /**
     * Waits long enough for the running nodes to reload their TLS files. The command cannot ask them, since their
     * certificates may have expired.
     */
    private void awaitReload(Nodes cluster, String effect) throws InterruptedException {
        for (String probe : cluster.probes()) {
            if (isListening(probe)) {
                Duration wait = cluster.reload().plus(RELOAD_MARGIN);
                err().println("waiting " + wait.toSeconds() + " s for the running nodes to " + effect);
                Thread.sleep(wait.toMillis());
                return;
            }
        }
    }

    private static boolean isListening(String endpoint) {
        HostPort address = HostPort.parse(endpoint);
        try (Socket socket = new Socket()) {
            socket.connect(new InetSocketAddress(address.host(), address.port()), (int) RELOAD_MARGIN.toMillis());
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    private static Duration peerReload(Map<String, String> values) {
        return PeerPort.of(values, "").stream()
                .filter(port -> port.settings().containsKey(RELOAD))
                .map(port -> Settings.of(port.transport(), port.settings()).duration(RELOAD))
                .max(Comparator.naturalOrder())
                .orElse(Duration.ZERO);
    }
}
