package io.quorate.client.group;

import io.quorate.calls.ClusterChoice;
import io.quorate.calls.Failure;
import io.quorate.calls.Routes;
import io.quorate.group.v1.MemberAddress;
import io.quorate.group.v1.MembersReply;
import io.quorate.group.v1.MembersRequest;
import io.quorate.support.session.CallerFailure;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/**
 * Asks the client ports of a group which cluster they belong to.
 *
 * @param nameOfOthers gives the cluster that the client's other groups have found; empty for none
 */
record PortProbes(
        ClientHost host,
        Routes<PortNode> routes,
        List<String> listed,
        OptionalInt group,
        Duration timeout,
        Supplier<String> nameOfOthers)
        implements ClusterChoice.Protocol {

    @Override
    public List<String> endpoints() {
        return routes.endpoints();
    }

    @Override
    public CompletableFuture<ClusterChoice.Unchecked> probe(String endpoint, String expected) {
        MembersRequest.Builder request = MembersRequest.newBuilder().setCluster(expected);
        group.ifPresent(request::setGroup);
        CompletableFuture<MembersReply> reply =
                routes.node(endpoint).connection.call(PortMethod.MEMBERS, request.build());
        host.after(ClusterChoice.probeNanos(timeout), () -> reply.completeExceptionally(NoAnswer.silent(endpoint)));
        return reply.thenApply(members -> new ClusterChoice.Unchecked("", leaderIn(members)));
    }

    private static String leaderIn(MembersReply reply) {
        return reply.getMembersList().stream()
                .filter(member -> member.getNode() == reply.getLeader())
                .map(MemberAddress::getAddress)
                .findFirst()
                .orElse("");
    }

    @Override
    public String usualName() {
        return nameOfOthers.get();
    }

    @Override
    public Failure failureOf(Throwable thrown) {
        return PortCalls.failureOf(thrown);
    }

    @Override
    public RuntimeException reworded(Failure refusal, String message) {
        return CallerFailure.otherCluster(message, Objects.requireNonNull(refusal.cluster()));
    }
}
