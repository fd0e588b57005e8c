package io.quorate.server.history;

import io.quorate.admin.status.ShellWord;
import io.quorate.admin.status.StatusNotes;
import io.quorate.api.HistoryStatus;
import io.quorate.api.HistoryStatus.Problem;
import io.quorate.api.Member;
import io.quorate.api.NodeId;
import io.quorate.kv.v1.StatusReply;
import io.quorate.runtime.history.HistoryGate;
import io.quorate.server.config.NodeConfig;
import io.quorate.server.lifecycle.NodeService;
import io.quorate.server.lifecycle.Replicated;
import io.quorate.server.peer.PeerConnections;
import io.quorate.server.status.ConcernKind;
import io.quorate.server.status.StatusPart;
import io.quorate.server.thread.RecurringTask;
import io.quorate.server.thread.Scheduler;
import jakarta.inject.Singleton;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Passes an operator's request to found a cluster to the gate, and reports what the gate knows in the status: the
 * node's history, its problems, and a change of the transport.
 */
@Singleton
@Replicated
final class HistoryService implements NodeService, StatusPart {
    private static final Logger LOG = LoggerFactory.getLogger(HistoryService.class);

    private static final long NEW_POLL_MILLIS = 200;

    /** A request that reaches a node with a history is deleted after at most this long. */
    private static final long FOUNDED_POLL_MILLIS = 10_000;

    private final NodeConfig config;
    private final HistoryGate gate;
    private final PeerConnections connections;
    private final FoundingFiles files;
    private final RecurringTask task;
    private volatile String markerClause = "";
    private volatile boolean isFounded;
    private volatile boolean isMarked;
    private volatile boolean hasWarned;

    HistoryService(NodeConfig config, HistoryGate gate, PeerConnections connections, Scheduler scheduler) {
        this.connections = connections;
        this.config = config;
        this.gate = gate;
        this.files = new FoundingFiles(config);
        this.task = new RecurringTask(
                scheduler, FOUNDED_POLL_MILLIS, () -> CompletableFuture.supplyAsync(this::check, scheduler::blocking));
    }

    @Override
    public void start() {
        markerClause = files.markerClause();
        task.runWithin(check());
    }

    /** Blocks on files. Returns the milliseconds until the next check. */
    private long check() {
        boolean hasHistory = gate.status().id().isPresent();
        if (hasHistory && !isFounded) {
            isFounded = true;
            // Connections from before do not name the history.
            connections.renew();
        }
        try {
            if (files.takeRequest()) {
                gate.found();
            }
            if (hasHistory && !isMarked) {
                files.markFounded();
                isMarked = true;
            }
        } catch (IOException e) {
            warnOnce(e);
        }
        return hasHistory ? FOUNDED_POLL_MILLIS : NEW_POLL_MILLIS;
    }

    private void warnOnce(IOException failure) {
        if (!hasWarned) {
            hasWarned = true;
            LOG.warn(
                    "node {} cannot use up a request to bootstrap the cluster, or write cluster.founded_file: {}",
                    config.self(),
                    failure.toString());
        }
    }

    @Override
    public void addTo(StatusReply.Builder status) {
        HistoryStatus history = gate.status();
        history.id().ifPresent(status::setHistory);
        for (Problem problem : history.problems()) {
            Advice advice = adviceFor(problem);
            String suffix = problem.kind() == HistoryStatus.Kind.NOT_FOUNDED ? markerClause : "";
            StatusPart.concern(status, advice.kind, problem.description() + suffix, advice.remedy, advice.command);
        }
        gate.transportChange().ifPresent(change -> {
            StatusNotes.transportChange(status, change);
            StatusNotes.concern(status, change.concern());
        });
    }

    private record Advice(ConcernKind kind, String remedy, String command) {}

    /** The command that adds a node with the addresses in its config. */
    private String addition(NodeId node) {
        return config.members().stream()
                .filter(member -> member.id().equals(node))
                .findFirst()
                .map(HistoryService::addition)
                .orElse("");
    }

    private static String addition(Member member) {
        String command = "quorate cluster add %s --address %s".formatted(member.id(), ShellWord.of(member.address()));
        return member.clientAddress().isEmpty()
                ? command
                : command + " --client-address " + ShellWord.of(member.clientAddress());
    }

    private Advice adviceFor(Problem problem) {
        return switch (problem.kind()) {
            case NOT_FOUNDED -> new Advice(ConcernKind.FOUNDING, "start all nodes; " + files.remedy(), "");
            case FOUNDERS_DIFFER ->
                new Advice(
                        ConcernKind.FOUNDING,
                        "give all nodes the same cluster.members; after a restore, empty the"
                                + " folder of each node that lacks the backup, and restore it"
                                + " from the same file",
                        "");
            case NOT_ADDED ->
                new Advice(
                        ConcernKind.MEMBER_LIST,
                        "check the addresses, and add it to the running cluster",
                        addition(problem.node()));
            case MEMBER_LIST ->
                new Advice(
                        ConcernKind.MEMBER_LIST,
                        "a config changes no running cluster: run 'quorate cluster add' or"
                                + " 'remove', or correct cluster.members and restart the node",
                        "quorate cluster members");
            case OTHER_HISTORY ->
                new Advice(
                        ConcernKind.OTHER_HISTORY,
                        "if that is a node of another cluster, correct the addresses;"
                                + " otherwise save both with 'quorate cluster backup --local',"
                                + " and keep one: 'quorate cluster replace' the other's nodes,"
                                + " or restore its backup",
                        "");
            case DATA_LOST ->
                new Advice(
                        ConcernKind.OTHER_HISTORY,
                        "if that is a node of another cluster, correct the addresses;"
                                + " otherwise put its data back, or replace it",
                        "quorate cluster replace " + problem.node());
            case OLD_RELEASE ->
                new Advice(
                        ConcernKind.OLD_RELEASE,
                        "stop all nodes and upgrade them together; or, to avoid that outage, upgrade each node to 0.6.0 first, and from 0.3.0 or older to 0.4.0 before that",
                        "");
        };
    }
}
