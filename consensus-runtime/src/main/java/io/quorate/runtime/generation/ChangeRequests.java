package io.quorate.runtime.generation;

import io.quorate.api.Bytes;
import io.quorate.api.ConsensusError;
import io.quorate.api.ConsensusException;
import io.quorate.api.EngineProvider;
import io.quorate.api.EngineStatus;
import io.quorate.api.Member;
import io.quorate.api.Membership;
import io.quorate.api.NodeId;
import io.quorate.api.PeerLink;
import io.quorate.api.ProposalResult;
import io.quorate.api.QuorumRule;
import io.quorate.runtime.generation.GenerationMachine.Closing;
import io.quorate.runtime.host.Lanes;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * The changes that this node was asked for, until they have an outcome. Used on the lane of the
 * {@link Succession}.
 */
final class ChangeRequests {

    private final GenerationFactory factory;
    private final Succession succession;
    private final GenerationCatchUp exchange;
    private final Lanes lanes;

    /** By the position at which each has closed the generation. */
    private final TreeMap<Long, CompletableFuture<Generation>> decided = new TreeMap<>();

    /** The one whose command is under way. */
    private @Nullable CompletableFuture<Generation> proposed;

    private @Nullable Closing calledOff;
    private String whyCalledOff = "";
    private long lastId;

    ChangeRequests(
            GenerationFactory factory,
            Succession succession,
            GenerationCatchUp exchange,
            Lanes lanes) {
        this.factory = factory;
        this.succession = succession;
        this.exchange = exchange;
        this.lanes = lanes;
    }

    void begin(EngineChange change, CompletableFuture<Generation> outcome) {
        try {
            ask(change, outcome);
        } catch (ConsensusException e) {
            outcome.completeExceptionally(e);
        }
    }

    private void ask(EngineChange change, CompletableFuture<Generation> outcome) {
        RunningGeneration running = succession.active();
        EngineStatus status = running.engine().status();
        if (!status.leading()) {
            Optional<Member> leader = status.leader().flatMap(status.membership()::member);
            throw new ConsensusError.NotLeader(leader).asException();
        }
        if (change.from().stream().anyMatch(from -> from != running.generation().number())) {
            throw Precheck.refusal(change.engine(), whoCameFirst());
        }
        if (exchange.inquiry() != null || proposed != null) {
            throw Precheck.refusal(change.engine(), "another change is in progress");
        }
        NodeId self = factory.context().self();
        check(change, status.membership());
        ControlMessage.PrecheckRequest request =
                request(change, running.generation(), status.membership());
        Optional<String> problem = new Preconditions(factory, succession).permanentProblem(request);
        if (problem.isPresent()) {
            throw Precheck.refusal(change.engine(), "node " + self + " " + problem.get());
        }
        requireQuorum(change, request);
        ControlMessage.PrecheckRequest forOthers = request.with(factory.beginning(request));
        exchange.ask(new Precheck(forOthers, change.without(), lanes.nanoTime(), outcome));
    }

    private ControlMessage.PrecheckRequest request(
            EngineChange change, Generation current, Membership members) {
        int version =
                factory.engines()
                        .find(change.engine())
                        .map(EngineProvider::protocolVersion)
                        .orElse(0);
        lastId = Math.max(lastId + 1, lanes.nanoTime());
        return new ControlMessage.PrecheckRequest(
                lastId,
                current.number(),
                change.engine(),
                version,
                change.settings(),
                members,
                Bytes.EMPTY);
    }

    /**
     * Without a quorum the next engine could not even change back. Introductions need a majority.
     */
    private void requireQuorum(EngineChange change, ControlMessage.PrecheckRequest request) {
        List<NodeId> voters = request.members().voters();
        Set<NodeId> up = new TreeSet<>(voters);
        up.removeAll(change.without());
        String quorum = factory.sharedSettings(request).getOrDefault("quorum", QuorumRule.MAJORITY);
        for (String needed : List.of(quorum, QuorumRule.MAJORITY)) {
            if (QuorumRule.find(needed, voters)
                    .filter(rule -> !rule.canElect(up) || !rule.canDecide(up))
                    .isPresent()) {
                throw Precheck.refusal(
                        change.engine(),
                        "the remaining voters "
                                + up
                                + " are too few for quorum '"
                                + needed
                                + "'; start the others first");
            }
        }
    }

    private void check(EngineChange change, Membership members) {
        if (change.settings().containsKey(EngineSettings.PRIORITY)) {
            throw Precheck.refusal(change.engine(), "each node has its own priority; set it there");
        }
        for (NodeId node : new TreeSet<>(change.without())) {
            if (!members.contains(node)) {
                throw Precheck.refusal(change.engine(), "node " + node + " is not a member");
            }
            if (node.equals(factory.context().self())) {
                throw Precheck.refusal(change.engine(), "node " + node + " is not gone: it leads");
            }
        }
        refuseIfAlive(change);
    }

    /** A build that cannot change its engine would take the end of the generation for a command. */
    private void refuseIfAlive(EngineChange change) {
        for (PeerLink link : factory.context().transport().links()) {
            if (link.connected() && change.without().contains(link.peer())) {
                throw Precheck.refusal(
                        change.engine(),
                        "node "
                                + link.peer()
                                + " is not gone: it is connected; stop it, and try again later");
            }
        }
    }

    /** Goes on with a change that all can take part in. */
    void act() {
        Precheck inquiry = exchange.inquiry();
        if (inquiry == null) {
            return;
        }
        if (succession.active().generation().number() != inquiry.request.generation()) {
            exchange.endInquiry();
            inquiry.refuse(whoCameFirst());
        } else if (inquiry.isAnswered()) {
            exchange.endInquiry();
            close(inquiry);
        } else if (inquiry.isLate(lanes.nanoTime())) {
            exchange.endInquiry();
            inquiry.refuse(inquiry.whoIsSilent(factory.context().transport().links()));
        }
    }

    private void close(Precheck inquiry) {
        ControlMessage.PrecheckRequest request = inquiry.request;

        Seal.Close order =
                new Seal.Close(request.engine(), factory.sharedSettings(request), inquiry.asked);
        CompletableFuture<Generation> outcome = inquiry.outcome;
        proposed = outcome;
        succession
                .active()
                .engine()
                .propose(order.encode())
                .whenComplete(
                        (result, failure) -> lanes.loop(() -> proposed(request, result, outcome)));
    }

    private String whoCameFirst() {
        RunningGeneration running = succession.active();
        Closing closing = running.machine().closing();
        String engine = closing == null ? running.generation().engine() : closing.order().engine();
        return "another change came first, to '" + engine + "'";
    }

    private void proposed(
            ControlMessage.PrecheckRequest request,
            @Nullable ProposalResult result,
            CompletableFuture<Generation> outcome) {
        proposed = null;
        if (result instanceof ProposalResult.Refused refused) {
            outcome.completeExceptionally(refused.error().asException());
        } else if (result instanceof ProposalResult.Unknown unknown) {
            outcome.completeExceptionally(unknown.error().asException());
        } else if (result instanceof ProposalResult.Decided done) {
            if (!done.result().equals(Seal.CLOSED)) {
                outcome.completeExceptionally(Precheck.refusal(request.engine(), whoCameFirst()));
                return;
            }
            decided.put(done.position(), outcome);
            Generation current = succession.active().generation();
            if (current.number() > request.generation()) {
                begun(current);
            } else if (calledOff != null) {
                calledOff(calledOff, whyCalledOff);
            }
        }
    }

    /** A generation serves the group here. */
    void begun(Generation generation) {
        decided.values().forEach(outcome -> outcome.complete(generation));
        decided.clear();
    }

    void calledOff(Closing closing, String reason) {
        calledOff = closing;
        whyCalledOff = reason;
        CompletableFuture<Generation> outcome = decided.remove(closing.position());
        if (outcome != null) {
            outcome.completeExceptionally(Precheck.refusal(closing.order().engine(), reason));
        }
    }

    /** Ends all, with an unknown outcome. On the lane, or after the lanes ended. */
    void close(String reason) {
        ConsensusError why = new ConsensusError.LeadershipLost(reason);
        List<CompletableFuture<Generation>> open = new ArrayList<>(decided.values());
        if (proposed != null) {
            open.add(proposed);
        }
        Precheck inquiry = exchange.inquiry();
        if (inquiry != null) {
            open.add(inquiry.outcome);
        }
        open.forEach(outcome -> outcome.completeExceptionally(why.asException()));
    }
}
