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
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * The engine of one generation on this node. Epochs and versions of the membership, which each
 * engine counts from its own beginning, grow from one generation to the next.
 */
record Stage(
        Generation generation,
        GenerationMachine machine,
        Settings settings,
        ConsensusEngine engine) {

    private static final ConsensusError NOT_LEADER = new ConsensusError.NotLeader(Optional.empty());

    CompletionStage<ProposalResult> propose(Bytes command) {
        return machine.isOpen()
                ? engine.propose(command).thenApply(this::outcome)
                : CompletableFuture.completedStage(new ProposalResult.Refused(NOT_LEADER));
    }

    /** A command that was decided behind the end of its generation had no effect, anywhere. */
    private ProposalResult outcome(ProposalResult result) {
        if (!(result instanceof ProposalResult.Decided decided)) {
            return result;
        }
        if (decided.result().equals(Seal.VOID)) {
            return new ProposalResult.Refused(NOT_LEADER);
        }
        return generation.epochs() == 0
                ? decided
                : new ProposalResult.Decided(
                        decided.position(),
                        generation.epochs() + decided.epoch(),
                        decided.result());
    }

    /** Once the next generation has begun, its writes may be missing in what this engine allows. */
    CompletionStage<ReadResult> read(ReadMode mode) {
        return engine.read(mode)
                .thenApply(
                        result ->
                                result instanceof ReadResult.Ready && machine.isOver()
                                        ? new ReadResult.Refused(NOT_LEADER)
                                        : result);
    }

    EngineStatus status() {
        EngineStatus own = engine.status();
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
                counted(own.membership()),
                own.peers(),
                own.failure());
    }

    /** The membership with the version that the group knows it by. */
    Membership counted(Membership own) {
        return generation.number() == 0
                ? own
                : new Membership(generation.versions() + own.version(), own.members());
    }

    EngineEvent counted(EngineEvent own) {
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
}
