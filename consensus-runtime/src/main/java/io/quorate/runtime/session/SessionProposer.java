package io.quorate.runtime.session;

import io.quorate.api.Bytes;
import io.quorate.api.ConsensusEngine;
import io.quorate.api.ConsensusError;
import io.quorate.api.Membership;
import io.quorate.api.NodeId;
import io.quorate.api.ProposalResult;
import io.quorate.api.ReadMode;
import io.quorate.api.ReadResult;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * Proposes session commands to the local engine, for this replica and for peers that forward them.
 *
 * <p>A build without sessions would pass these commands to its state machine as they are. So the
 * group's first one is proposed only once no member may run such a build.
 */
final class SessionProposer {

    private final ConsensusEngine engine;
    private final Deduplicator deduplicator;

    private final PeerClocks clocks;
    private final LongSupplier nanoTime;

    SessionProposer(
            ConsensusEngine engine,
            Deduplicator deduplicator,
            PeerClocks clocks,
            LongSupplier nanoTime) {

        this.engine = engine;
        this.deduplicator = deduplicator;
        this.clocks = clocks;
        this.nanoTime = nanoTime;
    }

    /** Proposes a command, and passes its encoded {@link Outcome} to the callback. */
    void relay(Bytes command, Consumer<Bytes> callback) {
        propose(command, true).thenAccept(result -> callback.accept(outcomeOf(result)));
    }

    CompletionStage<ProposalResult> proposeBlank() {
        return propose(new SessionCommand.Blank().encode(), false);
    }

    private CompletionStage<ProposalResult> propose(Bytes command, boolean needsRows) {
        if (isChecked(needsRows)) {
            return engine.propose(command);
        }
        // After the read, the local state shows whether the group has a history or sessions.
        return engine.read(ReadMode.LINEARIZABLE)
                .thenCompose(
                        read -> {
                            Optional<ConsensusError> obstacle =
                                    read instanceof ReadResult.Refused refused
                                            ? Optional.of(refused.error())
                                            : obstacle(needsRows).map(ConsensusError.Invalid::new);
                            return obstacle.isPresent()
                                    ? CompletableFuture.completedStage(
                                            new ProposalResult.Refused(obstacle.get()))
                                    : engine.propose(command);
                        });
    }

    /** Whether the group has decided such a command before. */
    private boolean isChecked(boolean needsRows) {
        return deduplicator.isInUse() || (!needsRows && clocks.wasBlankDecided());
    }

    private Optional<String> obstacle(boolean needsRows) {
        if (isChecked(needsRows)) {
            return Optional.empty();
        }
        Membership members = engine.status().membership();
        clocks.poll(members, nanoTime.getAsLong());
        return members.members().stream()
                .flatMap(member -> obstacleAt(member.id(), needsRows).stream())
                .findFirst();
    }

    /**
     * In a group without history, a member that is down is no obstacle: there is nothing to
     * upgrade, and a majority must be able to begin without it.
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
