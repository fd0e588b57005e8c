package io.quorate.kv.resp.command;

import static io.quorate.kv.resp.command.LocalCommand.local;

import io.quorate.kv.resp.program.wire.Reply;
import io.quorate.kv.resp.program.wire.Request;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The commands that Redis Sentinel clients use for discovery. Every node also acts as a sentinel, and every service
 * name refers to this cluster. A node that is not serving reports no master, so that clients ask the next sentinel.
 */
final class SentinelCommands {

    /**
     * The customary service name. It is listed in addition to the cluster's name, for clients that search the list of
     * masters for it.
     */
    private static final String USUAL_NAME = "mymaster";

    private SentinelCommands() {}

    static List<ClientCommand> all() {
        return List.of(
                local("role", 1, SentinelCommands::role),
                local("sentinel|get-master-addr-by-name", 3, SentinelCommands::address),
                local(
                        "sentinel|master",
                        3,
                        (client, request, reply) -> reply.strings(primary(Topology.of(client), request.text(2)))),
                local("sentinel|masters", 2, SentinelCommands::primaries),
                local("sentinel|replicas", 3, SentinelCommands::replicas),
                local("sentinel|slaves", 3, SentinelCommands::replicas),
                local("sentinel|sentinels", 3, SentinelCommands::sentinels));
    }

    private static void role(Client client, Request request, Reply reply) {
        Topology topology = Topology.of(client);
        long position = topology.status().getDecided();
        if (!topology.isMaster()) {
            reply.array(5)
                    .bulk("slave")
                    .bulk(topology.primary().map(Topology.Node::host).orElse("?"));
            reply.integer(topology.primary().map(Topology.Node::port).orElse(0));
            reply.bulk(topology.isServing() ? "connected" : "connect").integer(position);
            return;
        }
        reply.array(3).bulk("master").integer(position).array(topology.others().size());
        for (Topology.Node node : topology.others()) {
            reply.strings(List.of(node.host(), Integer.toString(node.port()), Long.toString(position)));
        }
    }

    private static void address(Client client, Request request, Reply reply) {
        Topology.of(client)
                .primary()
                .ifPresentOrElse(
                        primary -> reply.strings(List.of(primary.host(), Integer.toString(primary.port()))),
                        reply::nilArray);
    }

    private static void primaries(Client client, Request request, Reply reply) {
        Topology topology = Topology.of(client);
        List<String> names = topology.primary().isEmpty() ? List.of() : serviceNames(topology);
        reply.array(names.size());
        names.forEach(name -> reply.strings(primary(topology, name)));
    }

    static List<String> serviceNames(Topology topology) {
        return Stream.of(topology.status().getCluster(), USUAL_NAME).distinct().toList();
    }

    private static Map<String, String> primary(Topology topology, String name) {
        Map<String, String> fields = fields(topology.requirePrimary(), "master");
        fields.put("name", name);
        fields.put("config-epoch", Long.toString(topology.status().getEpoch()));
        fields.put("num-slaves", Integer.toString(topology.replicas().size()));
        fields.put("num-other-sentinels", Integer.toString(topology.others().size()));
        fields.put("quorum", Integer.toString(topology.majority()));
        return fields;
    }

    private static void replicas(Client client, Request request, Reply reply) {
        Topology topology = Topology.of(client);
        reply.array(topology.replicas().size());
        for (Topology.Node node : topology.replicas()) {
            Map<String, String> fields = fields(node, "slave");
            fields.put("master-link-status", "ok");
            fields.put("master-host", topology.requirePrimary().host());
            fields.put("master-port", Integer.toString(topology.requirePrimary().port()));
            reply.strings(fields);
        }
    }

    private static void sentinels(Client client, Request request, Reply reply) {
        List<Topology.Node> others = Topology.of(client).others();
        reply.array(others.size());
        others.forEach(node -> reply.strings(fields(node, "sentinel")));
    }

    private static Map<String, String> fields(Topology.Node node, String flags) {
        Map<String, String> fields = new LinkedHashMap<>();
        fields.put("name", node.host() + ":" + node.port());
        fields.put("ip", node.host());
        fields.put("port", Integer.toString(node.port()));
        fields.put("runid", node.id());
        fields.put("flags", flags);
        return fields;
    }
}
