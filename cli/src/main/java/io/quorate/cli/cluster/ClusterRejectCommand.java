package io.quorate.cli.cluster;

import com.google.common.base.Joiner;
import io.quorate.admin.json.Json;
import io.quorate.admin.status.GroupStatus;
import io.quorate.cli.command.Endpoints;
import io.quorate.cli.command.ExitCode;
import io.quorate.cli.command.UsageException;
import io.quorate.kv.client.KvAdmin;
import io.quorate.kv.v1.FailedCommandStatus;
import io.quorate.kv.v1.StatusReply;
import java.io.IOException;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code quorate cluster reject}. */
@Command(
        name = "reject",
        description = {
            "Rejects the failed command at which an application's group waits, without the members that cannot say whether it has succeeded there. A majority of the voters must have failed at it. No leader is needed.",
            "This may lose an acknowledged command, so it asks first. Exit code 1 if no replica waits at that position, or too few have failed."
        },
        footer = {
            "  quorate cluster reject 4711 --endpoints localhost:7400",
            "  quorate cluster reject 4711 --endpoints localhost:7400 --group 7 --yes --json"
        })
final class ClusterRejectCommand extends ClusterCommand implements Endpoints.WholeCluster {

    private static final String RISKS = """
            Nobody can tell whether it has succeeded at %s. If it has:
            - Its caller may have got a result, and readers may have seen its effect.
              That effect is lost.
            - A member that has kept the effect stops, and you must replace it.
            If you can start the missing members, or go back to code that applies the
            command, do that instead: it loses nothing.\
            """;

    @Parameters(paramLabel = "POSITION", description = "The command's position, as 'quorate status' shows it.")
    private long position;

    @Mixin
    private LossConsent consent = new LossConsent();

    @Override
    public Integer call() throws IOException {
        if (position < 1) {
            throw new UsageException("a position is 1 or more, not " + position);
        }
        NodeReplies nodes = NodeReplies.ask(endpoints().config());
        requireOneApplication(nodes);
        Optional<Map.Entry<String, StatusReply>> waiting = nodes.replies().entrySet().stream()
                .filter(node -> node.getValue().getFailedCommands().getWaitingPosition() == position)
                .max(Comparator.comparing(node -> node.getValue().getLeading()));
        if (waiting.isPresent()) {
            reject(NodeRoute.parse(waiting.get().getKey()), waiting.get().getValue());
        } else {
            requireRejected(nodes.replies().values());
            report(
                    json(true, List.of()),
                    "the command at position " + position + " is rejected already; nothing was changed");
        }
        return ExitCode.DONE;
    }

    private static void requireOneApplication(NodeReplies nodes) {
        Collection<StatusReply> replies = nodes.replies().values();
        if (replies.isEmpty()) {
            throw nodes.whyNoReply();
        }
        if (!replies.stream().allMatch(GroupStatus::isOfApplication)) {
            throw new UsageException(
                    "this is a key-value server, which never waits at a failed command; 'cluster reject' is for the admin port of an application");
        }
        if (nodes.clusters().size() > 1 || nodes.hasNamesakes()) {
            throw new UsageException("the endpoints belong to several groups; name only those of one");
        }
        for (StatusReply reply : replies) {
            if (!reply.hasFailedCommands()) {
                throw new IllegalStateException("node "
                        + reply.getNode()
                        + " runs Quorate 0.6.0 or older, which cannot reject a failed command; upgrade all members");
            }
        }
    }

    private void reject(NodeRoute route, StatusReply waiting) throws IOException {
        FailedCommandStatus failed = waiting.getFailedCommands();
        List<Integer> awaited = failed.getAwaitedList();
        consent.require(
                "This rejects the command at position %s, which has failed at node %s with %s"
                        .formatted(position, waiting.getNode(), failed.getCause()),
                RISKS.formatted(
                        awaited.isEmpty()
                                ? "a member before its restart"
                                : "node " + Joiner.on(" or ").join(awaited)),
                err());
        // The time that the operator has taken to answer does not count.
        try (KvAdmin admin = KvAdmin.create(route.in(endpoints().configAfresh()))) {
            admin.rejectCommand(position);
        }
        report(json(false, awaited), "the command at position " + position + " is rejected");
    }

    private void requireRejected(Collection<StatusReply> replies) {
        String other = "";
        for (StatusReply reply : replies) {
            FailedCommandStatus failed = reply.getFailedCommands();
            if (failed.getRejectedPosition() == position) {
                return;
            }
            if (failed.getWaitingPosition() > 0) {
                other = "; node " + reply.getNode() + " waits at position " + failed.getWaitingPosition();
            }
        }
        throw new IllegalStateException(
                "no replica that answers waits at position " + position + other + "; nothing was changed");
    }

    private Json json(boolean wasRejected, List<Integer> awaited) {
        return new Json()
                .put("position", position)
                .put("wasRejected", wasRejected)
                .put("awaited", awaited);
    }
}
