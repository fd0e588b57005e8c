package io.quorate.runtime.session;

import io.quorate.api.Bytes;
import io.quorate.api.ConsensusEngine;
import io.quorate.api.ConsensusError;
import io.quorate.api.Membership;
import io.quorate.api.NodeId;
import io.quorate.api.ProposalResult;
import io.quorate.api.ReadMode;
import io.quorate.api.ReadResult;
import io.quorate.runtime.forward.Run;
import io.quorate.support.ApplyCost;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Proposes session commands to the local engine, for this replica and for peers that forward them.
 *
 * <p>A state that survives restarts without its sessions could not restart after such a command. So the group's first
 * one is proposed only once no member is known, or likely, to have such a state.
 */
final class SessionProposer {

    private static final Logger LOG = LoggerFactory.getLogger(SessionProposer.class);

    private static final int RUNS_PER_BATCH = 4;

    private final ConsensusEngine engine;
    private final Deduplicator deduplicator;

    private final PeerClocks clocks;
    private final Stamper stamper;
    private final LongSupplier nanoTime;

    SessionProposer(
            ConsensusEngine engine,
            Deduplicator deduplicator,
            PeerClocks clocks,
            Stamper stamper,
            LongSupplier nanoTime) {

        this.engine = engine;
        this.deduplicator = deduplicator;
        this.clocks = clocks;
        this.stamper = stamper;
        this.nanoTime = nanoTime;
    }

    /** Proposes commands, and passes their encoded {@link Outcome}s to the callback. */
    void relay(Run commands, Consumer<Run> callback) {
        // The outcomes of a run come together, so one of costly commands would empty its sender's
        // window.
        int lengthMax = ApplyCost.of(engine)
                .map(cost -> Math.max(1, cost.batchMax() / RUNS_PER_BATCH))
                .orElse(Run.LENGTH_MAX);
        int count = commands.bodies().size();
        for (int from = 0; from < count; from += lengthMax) {
            relayTogether(commands.slice(from, Math.min(count, from + lengthMax)), callback);
        }
    }

    private void relayTogether(Run commands, Consumer<Run> callback) {
        propose(commands.bodies())
                .thenAccept(results -> callback.accept(commands.answeredBy(outcomesOf(commands, results))))
                .exceptionally(failure -> {
                    LOG.error("submitted commands have no outcome, and will time out", failure);
                    return null;
                });
    }

    CompletionStage<ProposalResult> proposeBlank() {
        return engine.proposeAll(List.of(new SessionCommand.Blank().encode())).thenApply(List::getFirst);
    }

    private CompletionStage<List<ProposalResult>> propose(List<Bytes> commands) {
        if (deduplicator.isInUse()) {
            return stamper.proposeAll(commands);
        }
        // A linearizable read brings the local state up to date. That state then shows whether the
        // group has already opened a session, or applied commands that were proposed without one.
        return engine.read(ReadMode.LINEARIZABLE).thenCompose(read -> {
            Optional<ConsensusError> obstacle = read instanceof ReadResult.Refused refused
                    ? Optional.of(refused.error())
                    : obstacle().map(ConsensusError.Invalid::new);
            return obstacle.isPresent()
                    ? CompletableFuture.completedStage(
                            Collections.nCopies(commands.size(), new ProposalResult.Refused(obstacle.get())))
                    : stamper.proposeAll(commands);
        });
    }

    /** Why the members do not allow the group's first session command; empty if they do. */
    Optional<String> obstacle() {
        if (deduplicator.isInUse()) {
            return Optional.empty();
        }
        Membership members = engine.status().membership();
        clocks.poll(members, nanoTime.getAsLong());
        return members.members().stream()
                .flatMap(member -> obstacleAt(member.id()).stream())
                .findFirst();
    }

    /**
     * Why a member prevents the group's first session command; empty if it does not. A member that is down is no
     * obstacle in a group that has applied no commands yet: it has no state that could survive, and a majority must be
     * able to start without that member.
     */
    private Optional<String> obstacleAt(NodeId id) {
        if (clocks.lacksRows(id)) {
            return Optional.of(
                    "the state of node " + id + " survives restarts, so submit needs it to be a DurableStateMachine");
        }
        if (clocks.mayLackRows(id)
                && (deduplicator.hasPlainCommands() || clocks.connected().contains(id))) {
            return Optional.of("the group's first submit needs every member, and node "
                    + id
                    + " does not answer; start it, or remove it");
        }
        return Optional.empty();
    }

    private static List<Bytes> outcomesOf(Run commands, List<ProposalResult> results) {
        // The replica of a remote caller takes the results from its own state machine.
        boolean needsResults = !CallerIds.isSession(commands.session());
        List<Bytes> outcomes = new ArrayList<>(results.size());
        for (ProposalResult result : results) {
            outcomes.add(needsResults || !(result instanceof ProposalResult.Decided) ? outcomeOf(result) : Bytes.EMPTY);
        }
        return outcomes;
    }

    private static Bytes outcomeOf(ProposalResult result) {
        if (result instanceof ProposalResult.Decided decided) {
            return decided.result();
        }
        ConsensusError error = result instanceof ProposalResult.Refused refused
                ? refused.error()
                : ((ProposalResult.Unknown) result).error();
        return Outcome.retry(error.message()).encode();
    }
}
