package io.quorate.runtime.session;

import io.quorate.api.Bytes;
import io.quorate.api.ConsensusEngine;
import io.quorate.api.ConsensusError;
import io.quorate.api.Membership;
import io.quorate.api.NodeId;
import io.quorate.api.ProposalResult;
import io.quorate.api.ReadMode;
import io.quorate.api.ReadResult;
import io.quorate.api.support.ApplyCost;
import io.quorate.runtime.forward.Run;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Proposes session commands to the local engine, for this replica and for peers that forward them.
 *
 * <p>An older build without sessions would pass these commands to its state machine undecoded. So
 * the group's first session command is proposed only once no member can be running such a build.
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
        int lengthMax =
                ApplyCost.of(engine)
                        .map(cost -> Math.max(1, cost.batchMax() / RUNS_PER_BATCH))
                        .orElse(Run.LENGTH_MAX);
        int count = commands.bodies().size();
        for (int from = 0; from < count; from += lengthMax) {
            relayTogether(commands.slice(from, Math.min(count, from + lengthMax)), callback);
        }
    }

    private void relayTogether(Run commands, Consumer<Run> callback) {
        propose(commands.bodies(), true, Set.of())
                .thenAccept(results ->
                        callback.accept(commands.answeredBy(outcomesOf(commands, results))))
                .exceptionally(failure -> {
                    LOG.error("submitted commands have no outcome, and will time out", failure);
                    return null;
                });
    }

    /**
     * @param unchecked members that need not show that they support the command
     */
    CompletionStage<ProposalResult> proposeBlank(Set<NodeId> unchecked) {
        return propose(List.of(new SessionCommand.Blank().encode()), false, unchecked)
                .thenApply(results -> results.get(0));
    }

    private CompletionStage<List<ProposalResult>> propose(
            List<Bytes> commands, boolean needsRows, Set<NodeId> unchecked) {
        if (isChecked(needsRows)) {
            return proposeChecked(commands, needsRows);
        }
        // A linearizable read brings the local state up to date. That state then shows whether the
        // group has already opened a session, or applied commands that were proposed without one.
        return engine.read(ReadMode.LINEARIZABLE)
                .thenCompose(read -> {
                    Optional<ConsensusError> obstacle =
                            read instanceof ReadResult.Refused refused
                                    ? Optional.of(refused.error())
                                    : obstacle(needsRows, unchecked)
                                            .map(ConsensusError.Invalid::new);
                    return obstacle.isPresent()
                            ? CompletableFuture.completedStage(
                                    Collections.nCopies(
                                            commands.size(),
                                            new ProposalResult.Refused(obstacle.get())))
                            : proposeChecked(commands, needsRows);
                });
    }

    private CompletionStage<List<ProposalResult>> proposeChecked(
            List<Bytes> commands, boolean needsRows) {
        return needsRows ? stamper.proposeAll(commands) : engine.proposeAll(commands);
    }

    /**
     * Whether a session command that the group has already decided proves that all members support
     * the command about to be proposed, so that the members need not be checked.
     *
     * @param needsRows whether the command to be proposed needs state machines that can store
     *     sessions, which a no-op does not
     */
    private boolean isChecked(boolean needsRows) {
        return deduplicator.isInUse() || (!needsRows && clocks.wasBlankDecided());
    }

    /** Why the members do not allow the group's first session command; empty if they do. */
    Optional<String> obstacle(boolean needsRows) {
        return obstacle(needsRows, Set.of());
    }

    private Optional<String> obstacle(boolean needsRows, Set<NodeId> unchecked) {
        if (isChecked(needsRows)) {
            return Optional.empty();
        }
        Membership members = engine.status().membership();
        clocks.poll(members, nanoTime.getAsLong());
        return members.members().stream()
                .filter(member -> !unchecked.contains(member.id()))
                .flatMap(member -> obstacleAt(member.id(), needsRows).stream())
                .findFirst();
    }

    /**
     * Why a member prevents the group's first session command; empty if it does not. A member that
     * is down is no obstacle in a group that has applied no commands yet: such a group is not being
     * upgraded from an older build, and a majority must be able to start without that member.
     */
    private Optional<String> obstacleAt(NodeId id, boolean needsRows) {
        if (needsRows && clocks.lacksRows(id)) {
            return Optional.of(
                    "the state of node "
                            + id
                            + " survives restarts, so submit needs it to be a DurableStateMachine");
        }
        if (clocks.mayLackSessions(id)
                && (deduplicator.hasPlainCommands() || clocks.connected().contains(id))) {
            return Optional.of(
                    "the group's first submit or election needs every member, and node "
                            + id
                            + " does not answer; start it with a version that supports them, or remove it");
        }
        return Optional.empty();
    }

    private static List<Bytes> outcomesOf(Run commands, List<ProposalResult> results) {
        // The replica of a remote caller takes the results from its own state machine.
        boolean needsResults = !CallerIds.isSession(commands.session());
        List<Bytes> outcomes = new ArrayList<>(results.size());
        for (ProposalResult result : results) {
            outcomes.add(
                    needsResults || !(result instanceof ProposalResult.Decided)
                            ? outcomeOf(result)
                            : Bytes.EMPTY);
        }
        return outcomes;
    }

    private static Bytes outcomeOf(ProposalResult result) {
        if (result instanceof ProposalResult.Decided decided) {
            return decided.result();
        }
        ConsensusError error =
                result instanceof ProposalResult.Refused refused
                        ? refused.error()
                        : ((ProposalResult.Unknown) result).error();
        return Outcome.retry(error.message()).encode();
    }
}
