package io.quorate.runtime.generation;

import static io.quorate.runtime.Invariant.check;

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
import io.quorate.runtime.generation.GenerationMachine.Closing;
import io.quorate.runtime.platform.Lanes;
import io.quorate.support.QuorumRule;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * The engine changes that callers have requested from this node, until each has an outcome. It validates a request,
 * runs the {@link Precheck}, and proposes {@link Seal.Close} (steps 1 and 2 of GENERATIONS.md). It also responds to the
 * prechecks of other nodes. Used on the loop lane.
 */
final class ChangeRequests {

    private final GenerationFactory factory;
    private final Succession succession;
    private final Preconditions preconditions;
    private final ControlLink link;
    private final Lanes clock;
    private final Executor loop;

    /** The check that every member can make a requested engine change, while it runs; otherwise null. */
    private @Nullable Precheck precheck;

    /** The pending engine changes whose {@link Seal.Close} command is decided, by that command's log position. */
    private final TreeMap<Long, CompletableFuture<Generation>> decided = new TreeMap<>();

    /** The change whose {@link Seal.Close} is proposed but not yet decided. */
    private @Nullable CompletableFuture<Generation> proposed;

    /**
     * The last change that a {@link Seal.Reopen} cancelled. It is remembered because the cancellation may be applied
     * before the proposal of the {@link Seal.Close} returns its result.
     */
    private @Nullable Closing lastCancelled;

    private String cancelReason = "";
    private long lastId;

    ChangeRequests(GenerationFactory factory, Succession succession, ControlLink link, Lanes clock, Executor loop) {
        this.factory = factory;
        this.succession = succession;
        this.preconditions = new Preconditions(factory, succession);
        this.link = link;
        this.clock = clock;
        this.loop = loop;
    }

    boolean isPrechecking() {
        return precheck != null;
    }

    void begin(EngineChange change, CompletableFuture<Generation> outcome) {
        try {
            startPrecheck(change, outcome);
        } catch (ConsensusException e) {
            outcome.completeExceptionally(e);
        }
    }

    private void startPrecheck(EngineChange change, CompletableFuture<Generation> outcome) {
        RunningGeneration running = succession.active();
        EngineStatus status = running.engine().status();
        if (!status.leading()) {
            Optional<Member> leader = status.leader().flatMap(status.membership()::member);
            throw new ConsensusError.NotLeader(leader).asException();
        }
        if (change.from().stream().anyMatch(from -> from != running.generation().number())) {
            throw Precheck.refusal(change.engine(), describeConflict());
        }
        if (precheck != null || proposed != null) {
            throw Precheck.refusal(change.engine(), "another change is in progress");
        }
        NodeId self = factory.context().self();
        validate(change, status.membership());
        ControlMessage.PrecheckRequest request = request(change, running.generation(), status.membership());
        Optional<String> problem = preconditions.permanentProblem(request);
        if (problem.isPresent()) {
            throw Precheck.refusal(change.engine(), "node " + self + " " + problem.get());
        }
        requireQuorum(change, request);
        ControlMessage.PrecheckRequest forOthers = request.with(factory.beginning(request));
        precheck = new Precheck(forOthers, change.without(), clock.nanoTime(), outcome);
    }

    private ControlMessage.PrecheckRequest request(EngineChange change, Generation current, Membership members) {
        int version = factory.engines()
                .find(change.engine())
                .map(EngineProvider::protocolVersion)
                .orElse(0);
        lastId = Math.max(lastId + 1, clock.nanoTime());
        return new ControlMessage.PrecheckRequest(
                lastId, current.number(), change.engine(), version, change.settings(), members, Bytes.EMPTY);
    }

    /**
     * Refuses the change unless the voters, without those that it declares gone, form both a quorum of the new engine
     * and a majority. Without a quorum, the new engine could decide nothing, not even a change back to the old engine.
     * Without a majority, the new engine could not complete its boot handshake, in which peers confirm that a node has
     * lost no data.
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

    private void validate(EngineChange change, Membership members) {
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

    /**
     * Refuses a change that declares a node gone although it is connected. Such a node is left out of the
     * {@link Precheck}, so it could be running an older build, which would apply the change's {@link Seal}s as ordinary
     * commands.
     */
    private void refuseIfAlive(EngineChange change) {
        for (PeerLink link : factory.context().transport().links()) {
            if (link.connected() && change.without().contains(link.peer())) {
                throw Precheck.refusal(
                        change.engine(),
                        "node " + link.peer() + " is not gone: it is connected; stop it, and try again later");
            }
        }
    }

    /** Handles a precheck message, and ignores all others. */
    void receive(NodeId from, ControlMessage message) {
        if (message instanceof ControlMessage.PrecheckRequest request) {
            link.send(from, preconditions.respond(request));
        } else if (message instanceof ControlMessage.PrecheckResponse response) {
            onResponse(from, response);
        }
    }

    private void onResponse(NodeId from, ControlMessage.PrecheckResponse response) {
        Precheck current = precheck;
        if (current == null || response.id() != current.request.id()) {
            return;
        }
        if (response.problem().isEmpty()) {
            current.onConfirmed(from);
        } else if (response.temporary()) {
            current.onTemporaryProblem(from, response.problem());
        } else {
            refuse(current, "node " + from + " " + response.problem());
        }
    }

    /**
     * Sends the precheck requests that are due. Once all members have confirmed that they can run the new engine,
     * proposes to close the generation.
     */
    void poll() {
        Precheck current = precheck;
        if (current != null) {
            current.sendIfDue(clock.nanoTime(), node -> send(node, current.request));
        }
        // Read the field again: this node's response to its own request may have ended the
        // precheck.
        if (precheck != null) {
            concludePrecheck(precheck);
        }
    }

    private void send(NodeId to, ControlMessage.PrecheckRequest request) {
        if (to.equals(link.self())) {
            onResponse(to, preconditions.respond(request));
        } else {
            link.send(to, request);
        }
    }

    private void concludePrecheck(Precheck current) {
        if (succession.active().generation().number() != current.request.generation()) {
            refuse(current, describeConflict());
        } else if (current.isConfirmed()) {
            proposeClose(current);
        } else if (current.isTimedOut(clock.nanoTime())) {
            refuse(
                    current,
                    current.describeUnconfirmed(factory.context().transport().links()));
        }
    }

    private void refuse(Precheck failed, String why) {
        precheck = null;
        failed.refuse(why);
    }

    private void proposeClose(Precheck passed) {
        ControlMessage.PrecheckRequest request = passed.request;
        check(proposed == null, "generation %d is closed by two changes at once", request.generation());

        Seal.Close seal = new Seal.Close(request.engine(), factory.sharedSettings(request), passed.asked);
        precheck = null;
        proposed = passed.outcome;
        succession
                .active()
                .engine()
                .propose(seal.encode())
                .whenComplete((result, failure) -> loop.execute(() -> onCloseResult(request, result, passed.outcome)));
    }

    private String describeConflict() {
        RunningGeneration running = succession.active();
        Closing closing = running.machine().closing();
        String engine = closing == null
                ? running.generation().engine()
                : closing.order().engine();
        return EngineChange.to(engine).describeConflict();
    }

    private void onCloseResult(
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
                outcome.completeExceptionally(Precheck.refusal(request.engine(), describeConflict()));
                return;
            }
            CompletableFuture<Generation> other = decided.put(done.position(), outcome);
            check(other == null, "two changes have closed a generation at position %d", done.position());
            Generation current = succession.active().generation();
            if (current.number() > request.generation()) {
                onGenerationStarted(current);
            } else if (lastCancelled != null) {
                onCancelled(lastCancelled, cancelReason);
            }
        }
    }

    /**
     * Completes the pending engine changes whose {@link Seal.Close} is decided. Called once the new {@code generation}
     * has started on this node.
     */
    void onGenerationStarted(Generation generation) {
        check(
                decided.isEmpty() || decided.lastKey() < generation.start(),
                "%s is reported as the result of changes that closed at positions %s",
                generation,
                decided.keySet());
        decided.values().forEach(outcome -> outcome.complete(generation));
        decided.clear();
    }

    /** Fails the change that a {@link Seal.Reopen} has cancelled. */
    void onCancelled(Closing closing, String reason) {
        lastCancelled = closing;
        cancelReason = reason;
        CompletableFuture<Generation> outcome = decided.remove(closing.position());
        if (outcome != null) {
            outcome.completeExceptionally(Precheck.refusal(closing.order().engine(), reason));
        }
    }

    /**
     * Fails all pending engine changes; their callers get an unknown outcome. Call it on the loop lane, or after the
     * lanes are closed.
     */
    void close(String reason) {
        ConsensusError why = new ConsensusError.LeadershipLost(reason);
        List<CompletableFuture<Generation>> open = new ArrayList<>(decided.values());
        if (proposed != null) {
            open.add(proposed);
        }

        if (precheck != null) {
            open.add(precheck.outcome);
        }
        open.forEach(outcome -> outcome.completeExceptionally(why.asException()));
    }
}
