package io.quorate.runtime.generation;

import io.quorate.api.Bytes;
import io.quorate.api.ConsensusEngine;
import io.quorate.api.ConsensusError;
import io.quorate.api.EngineEvent;
import io.quorate.api.EngineStatus;
import io.quorate.api.Membership;
import io.quorate.api.ProposalResult;
import io.quorate.api.ReadMode;
import io.quorate.api.ReadResult;
import io.quorate.api.Settings;
import io.quorate.runtime.host.ApplyLane;
import io.quorate.runtime.host.HostedEngine;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;

/**
 * The engine of one generation on this node. Each engine numbers epochs and membership versions from its own start.
 * This class adds the generation's offsets, so that callers see both keep growing across engine changes.
 *
 * @param replaced whether the engine was closed to make way for a later generation
 */
record RunningGeneration(
        Generation generation,
        GenerationMachine machine,
        Settings settings,
        ConsensusEngine engine,
        AtomicBoolean replaced) {

    private static final ConsensusError NOT_LEADER = new ConsensusError.NotLeader(Optional.empty());

    RunningGeneration(Generation generation, GenerationMachine machine, Settings settings, ConsensusEngine engine) {
        this(generation, machine, settings, engine, new AtomicBoolean());
    }

    /**
     * Closes the engine while the node keeps running. The requests that it then refuses get
     * {@link ConsensusError.NotLeader}, which callers retry, and not the final {@link ConsensusError.Closed}.
     */
    void closeAsReplaced() {
        replaced.set(true);
        engine.close();
    }

    private boolean isDueToReplacement(ConsensusError error) {
        return error instanceof ConsensusError.Closed && replaced.get();
    }

    CompletionStage<ProposalResult> propose(Bytes command) {
        return machine.isOpen()
                ? engine.propose(command).thenApply(this::outcome)
                : CompletableFuture.completedStage(new ProposalResult.Refused(NOT_LEADER));
    }

    CompletionStage<List<ProposalResult>> proposeAll(List<Bytes> commands) {
        return machine.isOpen()
                ? engine.proposeAll(commands).thenApply(this::outcomes)
                : CompletableFuture.completedStage(
                        Collections.nCopies(commands.size(), new ProposalResult.Refused(NOT_LEADER)));
    }

    private List<ProposalResult> outcomes(List<ProposalResult> results) {
        List<ProposalResult> outcomes = new ArrayList<>(results.size());
        results.forEach(result -> outcomes.add(outcome(result)));
        return outcomes;
    }

    /**
     * Translates the engine's result. A command that was decided after the generation was closed had no effect on any
     * node, so it is reported as refused.
     */
    private ProposalResult outcome(ProposalResult result) {
        if (result instanceof ProposalResult.Refused refused && isDueToReplacement(refused.error())) {
            return new ProposalResult.Refused(NOT_LEADER);
        }
        if (!(result instanceof ProposalResult.Decided decided)) {
            return result;
        }
        if (decided.result().equals(Seal.VOID)) {
            return new ProposalResult.Refused(NOT_LEADER);
        }
        return generation.epochs() == 0
                ? decided
                : new ProposalResult.Decided(
                        decided.position(), generation.epochs() + decided.epoch(), decided.result());
    }

    void read(ReadMode mode, Consumer<ReadResult> reader) {
        HostedEngine.read(engine, mode, result -> reader.accept(outcome(result)));
    }

    /**
     * Replaces the result of a read with a refusal if the next generation has started, because this engine's read index
     * does not cover that generation's writes.
     */
    private ReadResult outcome(ReadResult result) {
        boolean isOutdated =
                result instanceof ReadResult.Refused refused ? isDueToReplacement(refused.error()) : machine.isOver();
        return isOutdated ? new ReadResult.Refused(NOT_LEADER) : result;
    }

    EngineStatus status() {
        return translate(engine.status());
    }

    /** See {@link HostedEngine#lastStatus}. */
    EngineStatus lastStatus() {
        return engine instanceof HostedEngine hosted ? translate(hosted.lastStatus()) : status();
    }

    private EngineStatus translate(EngineStatus own) {
        if (generation.number() == 0) {
            return own;
        }
        return new EngineStatus(
                own.node(),
                own.engine(),
                own.health(),
                own.role(),
                own.leading(),
                own.leader(),
                generation.epochs() + own.epoch(),
                own.decided(),
                own.applied(),
                own.snapshotPosition(),
                translate(own.membership()),
                own.peers(),
                own.failure());
    }

    /** Converts a membership's version from the engine's numbering to the group's. */
    Membership translate(Membership own) {
        return generation.number() == 0 ? own : new Membership(generation.versions() + own.version(), own.members());
    }

    EngineEvent translate(EngineEvent own) {
        return generation.number() == 0
                ? own
                : new EngineEvent(
                        own.kind(),
                        own.node(),
                        own.group(),
                        generation.epochs() + own.epoch(),
                        own.position(),
                        own.leader(),
                        own.detail());
    }

    /** Runs no task once this generation is over: the state may pass to the next one's lane while a task waits. */
    Optional<ApplyLane> applyLane() {
        return ServingLane.of(engine())
                .map(lane -> task -> lane.runIfIdle(() -> {
                    if (!machine().isOver()) {
                        task.run();
                    }
                }));
    }
}
