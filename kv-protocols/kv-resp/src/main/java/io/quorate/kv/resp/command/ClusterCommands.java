package io.quorate.kv.resp.command;

import static io.quorate.kv.resp.command.LocalCommand.local;

import io.quorate.kv.resp.program.wire.Reply;
import io.quorate.kv.resp.program.wire.Request;
import java.util.List;

/**
 * The commands that Redis Cluster clients use for discovery. They report one shard, with all slots at the leader. A
 * node that is not serving answers with an error, so that clients ask the next one.
 */
final class ClusterCommands {

    private static final int SLOTS = 16_384;
    private static final int CRC16_POLYNOMIAL = 0x1021;

    private ClusterCommands() {}

    static List<ClientCommand> all() {
        // READONLY, READWRITE and ASKING only affect redirects. This server never redirects, so
        // they just reply OK.
        LocalCommand.Handler granted = (client, request, reply) -> reply.ok();
        return List.of(
                local("cluster|slots", 2, ClusterCommands::slots),
                local("cluster|shards", 2, ClusterCommands::shards),
                local("cluster|nodes", 2, ClusterCommands::nodes),
                local("cluster|info", 2, ClusterCommands::info),
                local(
                        "cluster|myid",
                        2,
                        (client, request, reply) ->
                                reply.bulk(Topology.of(client).self().id())),
                local("cluster|keyslot", 3, ClusterCommands::keySlot),
                local("readonly", 1, granted),
                local("readwrite", 1, granted),
                local("asking", 1, granted),
                local("wait", 3, ClusterCommands::copies));
    }

    private static void slots(Client client, Request request, Reply reply) {
        Topology topology = Topology.of(client);
        topology.requirePrimary();
        List<Topology.Node> nodes = topology.nodes();
        reply.array(1).array(2 + nodes.size()).integer(0).integer(SLOTS - 1);
        nodes.forEach(
                node -> reply.array(3).bulk(node.host()).integer(node.port()).bulk(node.id()));
    }

    private static void shards(Client client, Request request, Reply reply) {
        Topology topology = Topology.of(client);
        Topology.Node primary = topology.requirePrimary();
        reply.array(1).map(2).bulk("slots").array(2).integer(0).integer(SLOTS - 1);
        reply.bulk("nodes").array(topology.nodes().size());
        for (Topology.Node node : topology.nodes()) {
            reply.map(7).bulk("id").bulk(node.id());
            reply.bulk("port").integer(node.port());
            reply.bulk("ip").bulk(node.host());
            reply.bulk("endpoint").bulk(node.host());
            reply.bulk("role").bulk(node.equals(primary) ? "master" : "replica");
            reply.bulk("replication-offset").integer(topology.status().getDecided());
            reply.bulk("health").bulk("online");
        }
    }

    private static void nodes(Client client, Request request, Reply reply) {
        Topology topology = Topology.of(client);
        Topology.Node primary = topology.requirePrimary();
        StringBuilder lines = new StringBuilder();
        for (Topology.Node node : topology.nodes()) {
            boolean leads = node.equals(primary);
            lines.append(node.id() + " " + node.host() + ":" + node.port() + "@0 ")
                    .append(node.equals(topology.self()) ? "myself," : "")
                    .append(leads ? "master -" : "slave " + primary.id())
                    .append(" 0 0 " + topology.status().getEpoch() + " connected")
                    .append(leads ? " 0-" + (SLOTS - 1) + "\n" : "\n");
        }
        reply.verbatim(lines.toString());
    }

    private static void info(Client client, Request request, Reply reply) {
        Topology topology = Topology.of(client);
        int served = topology.isServing() ? SLOTS : 0;
        reply.verbatim(InfoCommand.lines(
                "cluster_state:" + (topology.isServing() ? "ok" : "fail"),
                "cluster_slots_assigned:" + SLOTS,
                "cluster_slots_ok:" + served,
                "cluster_slots_pfail:0",
                "cluster_slots_fail:" + (SLOTS - served),
                "cluster_known_nodes:" + topology.nodes().size(),
                "cluster_size:1",
                "cluster_current_epoch:" + topology.status().getEpoch(),
                "cluster_my_epoch:" + topology.status().getEpoch()));
    }

    private static void keySlot(Client client, Request request, Reply reply) {
        String key = request.text(2);
        int open = key.indexOf('{');
        int close = key.indexOf('}', open);
        String hashed = open >= 0 && close > open + 1 ? key.substring(open + 1, close) : key;
        int crc = 0;
        for (int i = 0; i < hashed.length(); i++) {
            crc ^= hashed.charAt(i) << Byte.SIZE;
            for (int bit = 0; bit < Byte.SIZE; bit++) {
                crc = (crc << 1) ^ ((crc & 0x8000) == 0 ? 0 : CRC16_POLYNOMIAL);
            }
        }
        reply.integer(crc & (SLOTS - 1));
    }

    /**
     * WAIT: returns the number of replicas, besides the leader, that every acknowledged write is guaranteed to have.
     */
    private static void copies(Client client, Request request, Reply reply) {
        request.integer(1);
        request.integer(2, 0, Long.MAX_VALUE, "ERR timeout is not an integer or out of range");
        Topology topology = Topology.of(client);
        reply.integer(topology.status().getQuorum().equals("majority") ? topology.majority() - 1L : 0);
    }
}
