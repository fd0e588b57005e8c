package io.quorate.runtime.node;

import io.quorate.api.ConsensusError;
import io.quorate.api.ConsensusException;
import io.quorate.api.EngineStatus;
import io.quorate.api.Member;
import io.quorate.api.Membership;
import io.quorate.api.NodeId;
import io.quorate.api.PeerLink;
import io.quorate.api.ReplacementStatus.Failure;
import io.quorate.api.ReplacementStatus.Reason;
import io.quorate.api.ReplacementStatus.Step;
import io.quorate.api.internal.FutureFailure;
import io.quorate.runtime.core.CatchUpWatch;
import io.quorate.runtime.poll.Polls;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Puts this node in the place of a lost member of one group. It asks the leader for the members, makes the one change
 * that they call for, and asks again. Apart from the {@link InheritedRoles} it keeps nothing, so it may begin anew at
 * any point. For one thread.
 *
 * <p>Invariant: the lost member leaves in the change in which this node, having caught up, takes its role. It leaves
 * earlier only if it has this node's address, which two members cannot share; no quorum that running voters form
 * depends on it.
 */
final class GroupTakeover {

    /** A request is given up after this many silence timeouts. */
    private static final int REQUEST_TIMEOUTS = 10;

    private static final class GivenUp extends RuntimeException {
        private static final long serialVersionUID = 1;

        private final Reason reason;

        GivenUp(Reason reason, String message) {
            super(message);
            this.reason = reason;
        }
    }

    private final int group;
    private final GroupNode node;
    private final SharedParts parts;
    private final Member self;
    private final ReplacementPlan plan;
    private final InheritedRoles roles;
    private final LostNode lostNode;
    private final LeaderContact contact;
    private final CatchUpWatch catchUp = new CatchUpWatch();
    private final long begunNanos;

    private Step step = Step.ASKING;
    private CompletableFuture<?> opening = CompletableFuture.allOf();
    private CompletableFuture<?> request = CompletableFuture.allOf();
    private boolean isAsking;
    private long requestedNanos;
    private boolean wasRefused;

    /** The leader's last answer, and when it came. */
    private NodeMessage.@Nullable Members confirmed;

    private long confirmedNanos;

    /** The position that the replica must have to count as caught up. */
    private long goal;

    GroupTakeover(int group, GroupNode node, ReplacementPlan plan, InheritedRoles roles, LostNode lostNode) {
        this.group = group;
        this.node = node;
        this.parts = node.parts();
        this.self = parts.plan().self();
        this.plan = plan;
        this.roles = roles;
        this.lostNode = lostNode;
        this.contact = new LeaderContact(plan.lost(), parts.control()::nanoTime);
        this.begunNanos = parts.control().nanoTime();
    }

    int number() {
        return group;
    }

    Step step() {
        return step;
    }

    /** Whether no leader has ever answered, although one has been asked and has had the time. */
    boolean isSilent() {
        return confirmed == null && isAsking && since(requestedNanos) >= parts.timeoutNanos();
    }

    /**
     * Takes the next step if one is due, and returns whether the group is done.
     *
     * @param lastDoneNanos when another group was last done. Groups wait for each other's transfers in no order, so the
     *     timeout begins anew then
     */
    boolean advance(long lastDoneNanos) {
        boolean isDue = request.isDone() && openIfStored();
        Optional<HostedGroup> replica = replica();
        if (!isDue) {
            limitRequest();
        } else if (!isAsking) {
            checkOutcome();
            ask();
        } else if (follow(answer(), replica)) {
            roles.remove(group);
            return true;
        }
        Duration waited = Duration.ofNanos(Math.min(since(begunNanos), since(lastDoneNanos)));
        if (waited.compareTo(plan.timeout()) >= 0) {
            throw confirmed == null && opening.isDone() ? noQuorum() : timedOut(replica);
        }
        return false;
    }

    /**
     * A stored replica is opened before anything is asked: the group may need it for a quorum. Returns whether there is
     * nothing left to open.
     */
    private boolean openIfStored() {
        if (!opening.isDone()) {
            return false;
        }
        opening.join();
        if (node.openGroup(group).isPresent() || parts.catalog().contents().get(group) == null) {
            return true;
        }
        opening = plan.open().apply(group);
        return false;
    }

    /** The replica, if it is open. Throws its error if it has stopped. */
    private Optional<HostedGroup> replica() {
        Optional<HostedGroup> replica = node.openGroup(group);
        Optional<ConsensusError> failure =
                replica.flatMap(open -> open.engine().status().failure());
        if (failure.isPresent()) {
            throw failure.get().asException();
        }
        return replica;
    }

    /** Makes the change that the members call for, and returns whether there is none left. */
    private boolean follow(NodeMessage.Members answer, Optional<HostedGroup> replica) {
        Membership members = answer.members();
        Optional<Member> lost = members.member(plan.lost());
        Optional<Member> own = members.member(self.id());
        Optional<InheritedRoles.Place> noted = roles.of(group, answer.lineage());
        if (lost.isPresent() && !mayReplace(lost.get(), own, answer.lineage())) {
            return false;
        }
        if (noted.filter(place -> !isOfLost(place)).isPresent()) {
            throw notAMember();
        }
        Member.Role role = noted.map(InheritedRoles.Place::role)
                .or(() -> own.map(Member::role))
                .orElseThrow(this::notAMember);
        if (lost.filter(this::hasOwnAddress).isPresent()) {
            change(answer, withoutLost(members.members()));
        } else if (own.isEmpty() || replica.isEmpty()) {
            send(
                    Step.JOINING,
                    node.requestJoin(
                            group,
                            withoutLost(members.members()),
                            plan.settings().apply(group)));
        } else if (!hasCaughtUp(replica.get(), members)) {
            step = Step.CATCHING_UP;
            if (since(confirmedNanos) >= parts.timeoutNanos()) {
                ask();
            }
        } else if (lost.isPresent() || (role == Member.Role.VOTER && !own.get().isVoter())) {
            if (lost.isEmpty() || isSilentAtLeader(replica.get())) {
                change(answer, withRole(role, own.get(), members));
            }
        } else {
            return true;
        }
        return false;
    }

    /** Whether the lost node has had its time to answer, and its role is durably noted. */
    private boolean mayReplace(Member lost, Optional<Member> own, Lineage lineage) {
        Optional<InheritedRoles.Place> noted = roles.of(group, lineage).filter(this::isOfLost);
        if (own.filter(Member::isVoter).isPresent() && noted.isEmpty()) {
            throw new GivenUp(
                    Reason.REFUSED,
                    "this node is a voter beside node %s, and so cannot take its place; use another node"
                            .formatted(lost.id()));
        }
        if (lostNode.isAlive()) {
            throw alive();
        }
        if (!hasOwnAddress(lost) && !lostNode.hasCalled(lost)) {
            return false;
        }
        InheritedRoles.Place place = new InheritedRoles.Place(lineage, plan.lost(), lost.role());
        roles.put(group, place);
        return noted.equals(Optional.of(place));
    }

    private boolean isOfLost(InheritedRoles.Place place) {
        return place.lost().equals(plan.lost());
    }

    private boolean isSilentAtLeader(HostedGroup replica) {
        LeaderContact.Verdict verdict =
                contact.poll(() -> replica.group().operations().view().toCompletableFuture());
        if (verdict == LeaderContact.Verdict.HEARD) {
            throw alive();
        }
        return verdict == LeaderContact.Verdict.SILENT;
    }

    private boolean hasOwnAddress(Member member) {
        return member.address().equals(self.address());
    }

    private boolean hasCaughtUp(HostedGroup replica, Membership members) {
        EngineStatus status = replica.engine().status();
        return !replica.isJoining()
                && status.applied() >= goal
                && status.membership().equals(members);
    }

    private List<Member> withoutLost(List<Member> members) {
        return members.stream()
                .filter(member -> !member.id().equals(plan.lost()))
                .toList();
    }

    private List<Member> withRole(Member.Role role, Member own, Membership members) {
        List<Member> after = new ArrayList<>(withoutLost(members.members()));
        if (!own.isVoter()) {
            after.set(after.indexOf(own), new Member(own.id(), own.address(), own.clientAddress(), role));
        }
        return after;
    }

    // ---- requests ----

    private void ask() {
        List<Member> known = confirmed == null ? List.of() : confirmed.members().members();
        List<Member> nodes =
                Stream.concat(parts.plan().nodes().stream(), known.stream()).toList();
        List<Member> all = node.withPresent(group, nodes);
        send(step, node.confirmMembers(group, lostNode.isAlive() ? all : withoutLost(all)));
        isAsking = true;
    }

    private void change(NodeMessage.Members before, List<Member> after) {
        send(Step.CHANGING_MEMBERS, node.changeMembers(group, before, after));
    }

    private void send(Step next, CompletableFuture<?> sent) {
        step = next;
        request = sent;
        isAsking = false;
        requestedNanos = parts.control().nanoTime();
    }

    // The same object is the same answer.
    @SuppressWarnings("ReferenceEquality")
    private NodeMessage.Members answer() {
        NodeMessage.Members answer = (NodeMessage.Members) request.join();
        if (answer != confirmed) {
            confirmed = answer;
            confirmedNanos = parts.control().nanoTime();
            goal = catchUp.goal(answer.position(), confirmedNanos);
        }
        return answer;
    }

    private void limitRequest() {
        if (!request.isDone() && since(requestedNanos) >= REQUEST_TIMEOUTS * parts.timeoutNanos()) {
            if (isAsking) {
                throw noQuorum();
            }
            cancel();
        }
    }

    /**
     * A change that has lost a race is no failure. Nor is a first refusal, which may be due to a voter that has just
     * gone down; the next answer of the leader waits for a quorum.
     */
    private void checkOutcome() {
        try {
            if (!request.isCancelled()) {
                request.join();
                wasRefused = false;
            }
        } catch (CompletionException e) {
            ConsensusError error = Polls.failureOf(e).error();
            if (error instanceof ConsensusError.Invalid) {
                if (wasRefused) {
                    throw new GivenUp(Reason.REFUSED, error.message());
                }
                wasRefused = true;
            } else if (!(error instanceof ConsensusError.StaleMembership)) {
                throw e;
            }
        }
    }

    void cancel() {
        request.cancel(false);
    }

    private long since(long nanos) {
        return parts.control().nanoTime() - nanos;
    }

    // ---- failures ----

    /** Describes what {@link #advance} has thrown. */
    static Failure failureOf(RuntimeException thrown) {
        Throwable cause = FutureFailure.of(thrown);
        if (cause instanceof GivenUp known) {
            return new Failure(known.reason, String.valueOf(known.getMessage()));
        }
        if (cause instanceof MemberRequests.NowhereStored) {
            return new Failure(
                    Reason.UNKNOWN_GROUP,
                    "no other node in this node's list stores the group; list its members, or restore it from a backup if the lost node had its only replica");
        }
        return new Failure(
                Reason.REPLICA_FAILED,
                cause instanceof ConsensusException known ? known.error().message() : cause.toString());
    }

    private GivenUp alive() {
        return new GivenUp(
                Reason.NODE_ALIVE,
                "node %s is running; stop it first, or move its replica with join and changeMembers"
                        .formatted(plan.lost()));
    }

    /** The lost node may be the leader, and may have been out of reach when the others were asked. */
    private GivenUp noQuorum() {
        if (lostNode.isAlive()) {
            return alive();
        }
        List<NodeId> down = node.links().stream()
                .filter(link -> !link.connected())
                .map(PeerLink::peer)
                .filter(id -> !id.equals(plan.lost()))
                .toList();
        return new GivenUp(
                Reason.NO_QUORUM,
                "no leader has answered"
                        + (down.isEmpty() ? "" : ", and the nodes " + down + " are out of reach")
                        + "; start the group's other members and open it there, or restore it from a backup if a majority is lost");
    }

    private GivenUp notAMember() {
        return new GivenUp(
                Reason.NOT_A_MEMBER,
                "node %s is not a member; check its ID, or add this node with join".formatted(plan.lost()));
    }

    private GivenUp timedOut(Optional<HostedGroup> replica) {
        return new GivenUp(
                Reason.TIMEOUT,
                "not done after %d ms; repeat the call%s"
                        .formatted(
                                plan.timeout().toMillis(),
                                replica.map(open -> ": " + open.engine().explain())
                                        .orElse(
                                                opening.isDone()
                                                        ? ""
                                                        : ": its replica is being restored, or waits for peers to repair it")));
    }
}
