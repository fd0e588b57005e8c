package io.quorate.kv.resp.command;

import io.quorate.admin.wire.Role;
import io.quorate.api.Bytes;
import io.quorate.kv.resp.batch.Job;
import io.quorate.kv.resp.program.data.Access;
import io.quorate.kv.resp.program.pubsub.SubscriptionKind;
import io.quorate.kv.resp.program.wire.Request;
import io.quorate.kv.resp.program.wire.Text;
import io.quorate.kv.resp.tracking.TrackingTable;
import io.quorate.kv.v1.StatusReply;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The command INFO. Only its Keyspace section needs a call of the RESP program; that section is omitted if this node is
 * not serving.
 */
final class InfoCommand implements ClientCommand.Queueable {

    private static final Set<String> ALL_SECTIONS = Set.of("all", "everything");

    /** The sections that must be asked for. */
    private static final Set<String> LONG_SECTIONS = Set.of("Commandstats", "Latencystats");

    @Override
    public String name() {
        return "info";
    }

    @Override
    public int arity() {
        return -1;
    }

    @Override
    public Optional<Role> role() {
        return KNOWN;
    }

    @Override
    public Job start(Client client, Request request) {
        if (!wants(request, "Keyspace") || !Topology.of(client).isServing()) {
            return Job.answered(reply(client, request, sections(client, request)));
        }
        return plan(client, request)
                .job(client, request)
                .ifRefused(error -> reply(client, request, sections(client, request)));
    }

    @Override
    public Plan plan(Client client, Request request) {
        return new Plan(Optional.of(Access.READ), 1, true, keyspace -> finish(client, request, keyspace));
    }

    private static Bytes finish(Client client, Request request, Bytes ofProgram) {
        Map<String, String> sections = sections(client, request);
        sections.put("Keyspace", Text.of(ofProgram));
        return reply(client, request, sections);
    }

    private static Bytes reply(Client client, Request request, Map<String, String> sections) {
        String text = sections.entrySet().stream()
                .filter(section -> wants(request, section.getKey()))
                .map(section -> lines("# " + section.getKey()) + section.getValue())
                .collect(Collectors.joining("\r\n"));
        return client.newReply().verbatim(text).bytes();
    }

    private static boolean wants(Request request, String section) {
        boolean isDefault = !LONG_SECTIONS.contains(section);
        return (request.size() == 1 && isDefault)
                || request.from(1).stream()
                        .map(Text::lowerCase)
                        .anyMatch(word -> ALL_SECTIONS.contains(word)
                                || (isDefault && word.equals("default"))
                                || word.equalsIgnoreCase(section));
    }

    private static Map<String, String> sections(Client client, Request request) {
        Topology topology = Topology.of(client);
        Map<String, String> sections = new LinkedHashMap<>();
        sections.put("Server", server(client, topology));
        sections.put("Clients", clients(client.server()));
        sections.put("Memory", memory(client.server(), topology.status()));
        sections.put("Persistence", persistence(topology));
        sections.put("Stats", stats(client.server()));
        sections.put("Replication", replication(topology));
        sections.put("Consensus", consensus(topology.status()));
        Statistics statistics = client.server().statistics();
        sections.put("Commandstats", wants(request, "Commandstats") ? statistics.commandStats() : "");
        sections.put("Errorstats", statistics.errorStats());
        sections.put("Latencystats", wants(request, "Latencystats") ? statistics.latencyStats() : "");
        boolean isCluster = client.server().mode().isCluster(topology.status());
        sections.put("Cluster", lines("cluster_enabled:" + (isCluster ? 1 : 0)));
        return sections;
    }

    private static String server(Client client, Topology topology) {
        Duration uptime = Duration.ofMillis(topology.status().getUptimeMillis());
        return lines(
                "redis_version:" + Server.VERSION,
                "redis_mode:" + client.server().mode().word(topology.status()),
                "server_name:quorate",
                "quorate_version:" + topology.status().getVersion(),
                "os:"
                        + System.getProperty("os.name")
                        + " "
                        + System.getProperty("os.version")
                        + " "
                        + System.getProperty("os.arch"),
                "arch_bits:64",
                "process_id:" + ProcessHandle.current().pid(),
                "run_id:" + topology.self().id(),
                "tcp_port:" + client.localAddress().port(),
                "uptime_in_seconds:" + uptime.toSeconds(),
                "uptime_in_days:" + uptime.toDays());
    }

    private static String replication(Topology topology) {
        String offset = "master_repl_offset:" + topology.status().getDecided();
        return topology.isMaster()
                ? lines("role:master", "connected_slaves:" + topology.others().size())
                        + replicas(topology)
                        + lines(offset)
                : lines(
                        "role:slave",
                        "master_host:"
                                + topology.primary().map(Topology.Node::host).orElse("?"),
                        "master_port:"
                                + topology.primary().map(Topology.Node::port).orElse(0),
                        "master_link_status:" + (topology.isServing() ? "up" : "down"),
                        "connected_slaves:0",
                        offset);
    }

    /** The nodes that ROLE lists too. */
    private static String replicas(Topology topology) {
        StringBuilder text = new StringBuilder();
        List<Topology.Node> others = topology.others();
        for (int i = 0; i < others.size(); i++) {
            text.append(lines("slave"
                    + i
                    + ":ip="
                    + others.get(i).host()
                    + ",port="
                    + others.get(i).port()
                    + ",state=online,offset="
                    + topology.status().getDecided()
                    + ",lag=0"));
        }
        return text.toString();
    }

    private static String clients(Server server) {
        return lines(
                "connected_clients:" + server.clients().size(),
                "maxclients:" + server.clientsMax(),
                "blocked_clients:" + server.waiters().blocked(),
                "tracking_clients:" + server.tracking().sizes().clients(),
                "pubsub_clients:"
                        + server.clients().stream().filter(Client::isSubscribed).count());
    }

    /** A further namespace sees its data and its quota, whose ratio alerts watch. */
    private static String memory(Server server, StatusReply status) {
        long bytes = status.getNamespaceName().isEmpty() ? status.getMemoryBytes() : status.getNamespaceBytes();
        long quota = status.getQuotaBytes();
        long peak = server.peakMemory(bytes);
        return lines(
                "used_memory:" + bytes,
                "used_memory_human:" + (bytes >> 20) + "M",
                "used_memory_peak:" + peak,
                "used_memory_peak_human:" + (peak >> 20) + "M",
                "maxmemory:" + quota,
                "maxmemory_human:" + (quota < 1 << 20 ? quota + "B" : (quota >> 20) + "M"),
                "maxmemory_policy:noeviction");
    }

    /** The Persistence section. It never reports unsaved changes, since every write is stored before its reply. */
    private static String persistence(Topology topology) {
        return lines(
                "loading:0",
                "rdb_changes_since_last_save:0",
                "rdb_bgsave_in_progress:0",
                "aof_enabled:" + (topology.isDurable() ? 1 : 0),
                "aof_rewrite_in_progress:0");
    }

    private static String stats(Server server) {
        TrackingTable.Sizes tracked = server.tracking().sizes();
        return lines(
                        "total_connections_received:" + server.connectionsReceived(),
                        "total_commands_processed:" + server.commandsProcessed(),
                        "evicted_keys:0",
                        "migrate_cached_sockets:0",
                        "pubsub_channels:"
                                + server.channels()
                                        .names(SubscriptionKind.CHANNEL)
                                        .size(),
                        "pubsub_patterns:"
                                + server.channels()
                                        .names(SubscriptionKind.PATTERN)
                                        .size(),
                        "pubsubshard_channels:"
                                + server.channels()
                                        .names(SubscriptionKind.SHARD_CHANNEL)
                                        .size(),
                        "tracking_total_keys:" + tracked.keys(),
                        "tracking_total_items:" + tracked.items(),
                        "tracking_total_prefixes:" + tracked.prefixes())
                + server.statistics().totals();
    }

    private static String consensus(StatusReply status) {
        return lines(
                "node:" + status.getNode(),
                "leader:" + status.getLeader(),
                "engine:" + status.getEngine(),
                "health:" + status.getHealth(),
                "term:" + status.getEpoch(),
                "committed:" + status.getDecided(),
                "applied:" + status.getApplied());
    }

    static String lines(String... lines) {
        return String.join("\r\n", lines) + "\r\n";
    }
}
