package io.quorate.runtime.node;

import io.quorate.api.ConsensusError;
import io.quorate.api.ConsensusException;
import io.quorate.api.Member;
import io.quorate.api.Membership;
import io.quorate.api.MembershipChange;
import io.quorate.api.NodeId;
import io.quorate.api.ProposalResult;
import io.quorate.api.internal.FutureFailure;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Handles, on a group's leader, the requests to join the group or to change its members (see {@link MemberRequests}).
 * The sender repeats its request until it gets an answer, and each repetition advances the work by one step: the leader
 * first changes the members, and then grants the request with a position that was decided after the change. Used on the
 * node's loop lane.
 */
final class MemberChanges {
    private final SharedParts node;
    private final IntFunction<@Nullable HostedGroup> groups;
    private final BiConsumer<NodeId, NodeMessage> respond;

    /** The groups that are working on a request. They ignore further requests meanwhile. */
    private final Set<HostedGroup> busy = new HashSet<>();

    /** @param respond may be called on any thread */
    MemberChanges(
            SharedParts node, IntFunction<@Nullable HostedGroup> groups, BiConsumer<NodeId, NodeMessage> respond) {
        this.node = node;
        this.groups = groups;
        this.respond = respond;
    }

    void onJoin(NodeMessage.Join join) {
        ifLeading(join.group(), group -> {
            Membership now = group.engine().status().membership();
            NodeId learner = join.learner().id();
            boolean isStored = !join.stored().equals(Lineage.NONE);
            if (isStored && !join.stored().equals(group.admission().lineage())) {
                return refuse(
                        learner,
                        new NodeMessage.Refused(
                                join.id(),
                                "node "
                                        + learner
                                        + " stores another group with the number "
                                        + join.group()
                                        + "; destroy that one first"));
            }
            if (!isStored && now.voters().contains(learner)) {
                return refuse(
                        learner,
                        new NodeMessage.Refused(
                                join.id(),
                                "node "
                                        + learner
                                        + " is a voter of group "
                                        + join.group()
                                        + ", and may have promised what it no longer stores; remove it from the members first"));
            }
            if (now.contains(learner)) {
                return grant(learner, join.id(), group, now);
            }
            if (now.members().stream()
                    .anyMatch(member -> member.address().equals(join.learner().address()))) {
                return refuse(
                        learner,
                        new NodeMessage.Refused(
                                join.id(),
                                "another member of group "
                                        + join.group()
                                        + " has the address "
                                        + join.learner().address()
                                        + "; remove it first"));
            }
            List<Member> members = new ArrayList<>(now.members());
            members.add(join.learner());
            return change(learner, join.id(), group, new MembershipChange(now.version(), members));
        });
    }

    void onChange(NodeId from, NodeMessage.Change request) {
        ifLeading(request.group(), group -> {
            Membership now = group.engine().status().membership();
            MembershipChange change = request.change();
            if (!request.lineage().equals(group.admission().lineage())) {
                return CompletableFuture.allOf();
            }
            if (now.members().equals(change.members())) {
                return grant(from, request.id(), group, now);
            }
            if (now.version() > change.expectedVersion()) {
                return confirm(
                        group,
                        now,
                        position -> respond.accept(
                                from, new NodeMessage.Stale(request.id(), change.expectedVersion(), now.version())));
            }
            for (Member member : change.members()) {
                if (now.version() == change.expectedVersion() && !now.contains(member.id())) {
                    return refuse(
                            from,
                            new NodeMessage.Refused(
                                    request.id(),
                                    "node "
                                            + member.id()
                                            + " is not a member of group "
                                            + request.group()
                                            + "; let it join first"));
                }
            }
            return change(from, request.id(), group, change);
        });
    }

    /**
     * A stranger that stores nothing asks in order to join. If it may not, it is refused here, before it creates any
     * files.
     */
    void onAsk(NodeId from, NodeMessage.Ask ask) {
        // A nested node has a plan of its groups.
        if (node.catalog().contents().get(ask.group()) == null && !(node.transport() instanceof NestedTransport)) {
            respond.accept(from, new NodeMessage.Absent(ask.id()));
        }
        ifLeading(ask.group(), group -> {
            Lineage lineage = group.admission().lineage();
            if (!ask.stored().equals(Lineage.NONE) && !ask.stored().equals(lineage)) {
                return CompletableFuture.allOf();
            }
            Membership now = group.engine().status().membership();
            Optional<String> obstacle = ask.stored().equals(Lineage.NONE) && !now.contains(from)
                    ? group.obstacleToJoin(from)
                    : Optional.empty();
            if (obstacle.isPresent()) {
                return refuse(from, new NodeMessage.Refused(ask.id(), obstacle.get()));
            }
            return confirm(
                    group,
                    now,
                    position -> respond.accept(from, new NodeMessage.Members(ask.id(), lineage, now, position)));
        });
    }

    private void ifLeading(int number, Function<HostedGroup, CompletionStage<?>> step) {
        HostedGroup group = groups.apply(number);
        if (group != null && group.engine().status().leading() && busy.add(group)) {
            step.apply(group).whenComplete((done, failure) -> node.control().loop(() -> busy.remove(group)));
        }
    }

    private CompletionStage<?> refuse(NodeId from, NodeMessage refusal) {
        respond.accept(from, refusal);
        return CompletableFuture.allOf();
    }

    /**
     * Changes the members, and refuses the request if the change is invalid or unsupported. Any other failure is
     * temporary, and is retried when the request is repeated.
     */
    private CompletionStage<?> change(NodeId from, long id, HostedGroup group, MembershipChange change) {
        return group.engine().changeMembership(change).whenComplete((changed, failure) -> {
            Throwable cause = failure == null ? null : FutureFailure.of(failure);
            if (cause instanceof ConsensusException known
                    && (known.error() instanceof ConsensusError.Invalid
                            || known.error() instanceof ConsensusError.Unsupported)) {
                respond.accept(from, new NodeMessage.Refused(id, known.error().message()));
            }
        });
    }

    private CompletionStage<?> grant(NodeId from, long id, HostedGroup group, Membership members) {
        Founding founding = new Founding(
                group.founding().engine(),
                GroupEngineSettings.forPeer(group.founding().settings()),
                members.members());
        return confirm(
                group,
                members,
                position -> respond.accept(
                        from, new NodeMessage.Granted(id, group.admission().lineage(), founding, position)));
    }

    /**
     * Proposes a no-op command. If it is decided and {@code members} are still in effect, passes its log position to
     * the callback {@code position}.
     */
    private static CompletionStage<?> confirm(HostedGroup group, Membership members, LongConsumer position) {
        return group.proposeBlank().thenAccept(result -> {
            if (result instanceof ProposalResult.Decided decided
                    && group.engine().status().membership().equals(members)) {
                position.accept(decided.position());
            }
        });
    }
}
