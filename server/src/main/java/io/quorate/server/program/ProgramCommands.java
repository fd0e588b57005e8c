package io.quorate.server.program;

import io.quorate.api.Bytes;
import io.quorate.api.ConsensusEngine;
import io.quorate.api.ConsensusError;
import io.quorate.api.EngineStatus;
import io.quorate.api.NodeId;
import io.quorate.kv.KvCommand;
import io.quorate.kv.KvLimits;
import io.quorate.kv.ProgramCall;
import io.quorate.kv.ProgramId;
import io.quorate.kv.ProgramMissingException;
import io.quorate.kv.program.CallLimits;
import io.quorate.kv.program.ProgramContext;
import io.quorate.kv.state.LimitedCall;
import io.quorate.server.clock.Clocks;
import io.quorate.server.config.NodeConfig;
import io.quorate.server.config.ProcessLimits;
import io.quorate.server.thread.Scheduler;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * Turns a client's call of a program into a command.
 *
 * <p>Invariant: a call is proposed only with a version of the program, and in a form of command, that every member can
 * apply.
 */
public final class ProgramCommands {
    /**
     * How long a program call waits for members that have not yet reported to this node which programs they have, or
     * what their clocks read.
     */
    private static final Duration REPORT_TIMEOUT = Duration.ofMillis(1_500);

    private static final long RETRY_MILLIS = 50;

    private final KvLimits limits;
    private final CallLimits callLimits;

    /**
     * The most bytes that one call may change. It depends on the heap size, because several copies of the changes are
     * on the heap while the call is applied.
     */
    private final int changedBytesMax;

    private final ConsensusEngine engine;
    private final MemberPrograms members;
    private final Clocks clocks;
    private final Scheduler scheduler;

    public ProgramCommands(
            NodeConfig config, ConsensusEngine engine, MemberPrograms members, Clocks clocks, Scheduler scheduler) {
        this.limits = config.kvLimits();
        this.callLimits = config.callLimits();
        long affordable = ProcessLimits.current().scaled(ProgramContext.CHANGED_BYTES_MAX);
        this.changedBytesMax =
                (int) Math.min(ProgramContext.CHANGED_BYTES_MAX, Math.max(2L * limits.commandBytesMax(), affordable));
        this.engine = engine;
        this.members = members;
        this.clocks = clocks;
        this.scheduler = scheduler;
    }

    /**
     * The command for a call.
     *
     * @return completes exceptionally with {@link ProgramMissingException} if a member may lack the program, or with a
     *     {@link io.quorate.api.ConsensusException} if the call can be retried
     */
    public CompletionStage<KvCommand.Run> of(ProgramCall call) {
        return attempt(call, scheduler.nanoTime());
    }

    /** The command that wakes a program; empty unless this node leads, and all members have the program. */
    Optional<KvCommand.Run> wakeUp(String name) {
        EngineStatus status = engine.status();
        if (!status.leading() || clocks.awaitsComparison()) {
            return Optional.empty();
        }
        List<NodeId> ids = MemberPrograms.idsOf(status);
        return members.common(name, ids)
                .map(program ->
                        LimitedCall.wakeUp(new KvCommand.Run(program, List.of(), limits, ids), changedBytesMax));
    }

    private CompletionStage<KvCommand.Run> attempt(ProgramCall call, long startNanos) {
        EngineStatus status = engine.status();
        if (!status.leading()) {
            return CompletableFuture.failedStage(
                    new ConsensusError.NotLeader(status.leader().flatMap(status.membership()::member)).asException());
        }
        List<NodeId> ids = MemberPrograms.idsOf(status);
        Optional<ProgramId> program = members.common(call.program(), ids);
        if (program.isPresent() && !clocks.awaitsComparison()) {
            List<Bytes> arguments = members.arguments(program.get(), call, callLimits, ids);
            KvCommand.Run run = new KvCommand.Run(program.get(), arguments, limits, ids);
            return CompletableFuture.completedFuture(
                    members.mayLimitCalls(ids) ? LimitedCall.of(run, changedBytesMax) : run);
        }
        boolean mayChange = program.isPresent() || !members.haveAllReported(ids);
        if (mayChange && scheduler.nanoTime() - startNanos < REPORT_TIMEOUT.toNanos()) {
            return CompletableFuture.completedFuture(call)
                    .thenComposeAsync(same -> attempt(same, startNanos), retry -> scheduler.after(RETRY_MILLIS, retry));
        }
        return CompletableFuture.failedStage(
                program.isPresent()
                        ? new ConsensusError.Timeout(REPORT_TIMEOUT).asException()
                        : new ProgramMissingException(members.problem(call.program(), ids)));
    }
}
