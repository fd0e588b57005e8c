package io.quorate.admin.page;

import io.quorate.admin.json.Json;
import io.quorate.admin.json.StatusJson;
import io.quorate.admin.json.VerdictJson;
import io.quorate.admin.status.BackupSummary;
import io.quorate.admin.status.GroupStatus;
import io.quorate.kv.health.ClusterVerdict;
import io.quorate.kv.v1.MemberStatus;
import io.quorate.kv.v1.StatusReply;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Builds the JSON of the HTTP pages that describe the whole cluster, as this node sees it. */
final class ClusterPages {

    private final ShownNode self;
    private final ClusterWatch watch;
    private final LossTimes losses = new LossTimes();

    ClusterPages(ShownNode self) {
        this.self = self;
        this.watch = new ClusterWatch(self);
    }

    /**
     * The cluster's current health verdict, the status of each member, and advice for the operator. Times in texts are
     * written as placeholders, {@code {milliseconds since 1970}}, since only the viewer knows its local time zone.
     *
     * @param isOperator whether the viewer may see the configs of nodes
     */
    Json now(boolean isOperator) {
        StatusReply own = self.status();
        List<StatusReply> replies = new ArrayList<>();
        Map<Integer, String> problems = new HashMap<>();
        Map<Integer, String> pages = new HashMap<>();
        watch.poll().forEach((id, node) -> {
            pages.put(id, node.page());
            node.reply().ifPresent(replies::add);
            node.problem().ifPresent(problem -> problems.put(id, problem));
        });
        ClusterVerdict verdict = losses.withFirstLossTimes(ClusterVerdict.of(replies, Instant.now()));
        OperatorCommands commands = self.commands(replies, isOperator);
        return new Json()
                .put("asked", own.getNode())
                .put("name", own.getCluster())
                .put("verdict", VerdictJson.of(verdict, at -> "{" + at.toEpochMilli() + "}"))
                .put("members", VerdictJson.members(verdict))
                .put("nodes", nodes(own, replies, problems, pages))
                .put(
                        "backups",
                        BackupSummary.of(replies).map(ClusterPages::backups).orElse(null))
                .put("advice", new Advice(verdict, replies, problems, commands).all())
                .put("commands", commands.all(verdict));
    }

    private static Json backups(BackupSummary summary) {
        return StatusJson.backup(summary.progress()).put("notes", summary.notes());
    }

    private List<Json> nodes(
            StatusReply own, List<StatusReply> replies, Map<Integer, String> problems, Map<Integer, String> pages) {
        List<Json> nodes = new ArrayList<>();
        if (own.getMembersList().stream().noneMatch(one -> one.getNode() == own.getNode())) {
            nodes.add(StatusJson.of(self.endpoint(), own));
        }
        for (MemberStatus member : own.getMembersList()) {
            // The replicas of an application have no address for clients.
            String address = GroupStatus.isOfApplication(own) ? member.getAddress() : member.getClientAddress();
            Optional<StatusReply> reply = replies.stream()
                    .filter(one -> one.getNode() == member.getNode())
                    .findFirst();
            nodes.add(reply.map(status -> StatusJson.of(address, status))
                    .orElseGet(() -> silent(member.getNode(), address, problems.get(member.getNode()))
                            .put("page", pages.get(member.getNode()))));
        }
        return nodes;
    }

    private static Json silent(int node, String address, @Nullable String problem) {
        return new Json()
                .put("node", node)
                .put("endpoint", address)
                .put("error", address.isEmpty() ? "has no client_address, and cannot be polled" : "does not answer")
                .put("problem", problem);
    }

    /**
     * The samples and events of all nodes from the last few minutes.
     *
     * @param number the sequence number of the last entry that the viewer already has; only later entries are returned
     */
    Json past(long number) {
        Map<Integer, WatchedNode> seen = watch.poll();
        // Read the sequence number before the entries, so that an entry that arrives in between is
        // sent twice instead of being lost.
        long last = watch.last();
        List<Json> seconds = new ArrayList<>();
        List<Json> events = new ArrayList<>();
        seen.forEach((id, node) -> {
            seconds.add(PastJson.addSeconds(new Json().put("node", id), node.secondsAfter(number)));
            node.eventsAfter(number)
                    .forEach(event -> events.add(PastJson.event(event).put("node", id)));
        });
        return new Json().put("last", last).put("nodes", seconds).put("events", events);
    }
}
