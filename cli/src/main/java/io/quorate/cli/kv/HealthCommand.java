package io.quorate.cli.kv;

import io.quorate.admin.json.Json;
import io.quorate.cli.cluster.NodeReplies;
import io.quorate.cli.command.ExitCode;
import io.quorate.cli.command.Table;
import io.quorate.kv.KvErrorCode;
import io.quorate.kv.client.KvClient;
import io.quorate.kv.client.KvClientException;
import io.quorate.kv.health.ClusterVerdict;
import io.quorate.kv.v1.ClusterHealthReply;
import io.quorate.kv.v1.MemberHealth;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletionException;
import picocli.CommandLine.Command;

/** {@code quorate kv health}. */
@Command(
        name = "health",
        description = "Shows the health of the cluster, and which members are up; exit code 1 if "
                + "it does not serve, and 6 if it does not answer.",
        footer = "  quorate kv health --json")
final class HealthCommand extends KvSubcommand {

    private static final Set<String> LEADERLESS = Set.of(KvErrorCode.NOT_LEADER, KvErrorCode.NO_QUORUM);

    /** Requests the health from the leader. If there is no leader, the cluster is unhealthy. */
    private static ClusterHealthReply health(KvClient client) {
        try {
            return client.clusterHealth().join();
        } catch (CompletionException e) {
            if (e.getCause() instanceof KvClientException refusal && LEADERLESS.contains(refusal.code())) {
                throw new IllegalStateException("unhealthy: " + refusal.getMessage(), e);
            }
            throw e;
        }
    }

    @Override
    public Integer call() {
        ClusterHealthReply reply = kv.request(HealthCommand::health);
        // The leader only knows which nodes are up. Other problems, such as a full disk, are in
        // each node's own status.
        ClusterVerdict verdict = NodeReplies.ask(kv.config()).verdict();
        String health = verdict.state().health();
        if (kv.json()) {
            List<Json> members = new ArrayList<>();
            for (MemberHealth member : reply.getMembersList()) {
                members.add(new Json()
                        .put("node", member.getNode())
                        .put("clientAddress", member.getClientAddress())
                        .put("votes", member.getVotes())
                        .put("up", member.getUp()));
            }
            kv.print(new Json()
                    .put("health", health)
                    .put("leader", reply.getLeader())
                    .put("members", members));
        } else {
            kv.print(health + ", node " + reply.getLeader() + " leads");
            verdict.concerns().forEach(concern -> kv.print(concern.text()));
            Table table = new Table("node", "clients at", "votes", "state");
            for (MemberHealth member : reply.getMembersList()) {
                table.row(
                        member.getNode(),
                        member.getClientAddress(),
                        member.getVotes() ? "yes" : "no",
                        state(member, verdict));
            }
            table.print(kv.out());
        }
        return verdict.state().serves() ? ExitCode.DONE : ExitCode.FAILED;
    }

    private static String state(MemberHealth member, ClusterVerdict verdict) {
        boolean isFull = verdict.nodes().stream().anyMatch(node -> node.node() == member.getNode() && node.diskFull());
        return (member.getUp() ? "up" : "down") + (isFull ? ", disk full" : "");
    }
}
