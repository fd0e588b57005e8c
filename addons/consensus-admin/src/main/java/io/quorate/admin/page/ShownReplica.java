package io.quorate.admin.page;

import io.quorate.admin.status.AdvertisedAddress;
import io.quorate.admin.status.CommandOptions;
import io.quorate.admin.status.GroupStatus;
import io.quorate.admin.status.RecentHistory;
import io.quorate.api.EngineStatus;
import io.quorate.api.NodeId;
import io.quorate.kv.v1.StatusReply;
import io.quorate.kv.v1.StatusRequest;
import io.quorate.runtime.group.Group;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeoutException;

/** An application's replica, as its pages show it. */
record ShownReplica(int group, GroupStatus source, ApplicationPort port) implements ShownNode {

    @Override
    public StatusReply status() {
        return source.status(StatusRequest.getDefaultInstance()).build();
    }

    @Override
    public RecentHistory history() {
        return source.history();
    }

    @Override
    public String endpoint() {
        return advertised(port.address(), source);
    }

    /** The address at which other machines reach a port of the replica's node. */
    static String advertised(String listening, GroupStatus source) {
        EngineStatus status = source.replica().engine().status();
        return AdvertisedAddress.of(
                listening, status.node(), status.membership().members());
    }

    @Override
    public CompletionStage<StatusReply> statusOf(int node, StatusRequest request) {
        CompletableFuture<StatusReply> reply =
                port.peers().status(group, NodeId.of(node), request).toCompletableFuture();
        runAfter(POLL_TIMEOUT, () -> reply.completeExceptionally(silence()));
        return reply;
    }

    @Override
    public void runAfter(Duration delay, Runnable task) {
        Group.of(source.replica()).lanes().loopAfter(delay.toNanos(), task);
    }

    private static TimeoutException silence() {
        return new TimeoutException("it has sent no status within %s s; it does so only if its admin port is open."
                .formatted(POLL_TIMEOUT.toSeconds()));
    }

    @Override
    public CompletionStage<Optional<String>> readProblem() {
        return source.readProblem();
    }

    /** A reason may contain the text of the application's exception. */
    @Override
    public boolean hasPrivateReasons() {
        return true;
    }

    @Override
    public CompletionStage<Optional<String>> writeProblem() {
        return CompletableFuture.completedFuture(source.replica().writeProblem());
    }

    @Override
    public OperatorCommands commands(List<StatusReply> replies, boolean isOperator) {
        String connection = OperatorCommands.access(endpoint(), port.tls(), isOperator)
                + (status().hasGroup() ? " --group " + group : "");
        return new OperatorCommands(CommandOptions.connecting(connection), Optional.empty());
    }
}
