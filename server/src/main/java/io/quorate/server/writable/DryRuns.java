package io.quorate.server.writable;

import io.quorate.api.ConsensusEngine;
import io.quorate.api.ConsensusError;
import io.quorate.api.ConsensusException;
import io.quorate.api.EngineStatus;
import io.quorate.kv.KvErrorCode;
import io.quorate.kv.ProgramCall;
import io.quorate.kv.protocol.KvFailure;
import io.quorate.kv.protocol.KvMethod;
import io.quorate.kv.protocol.KvService;
import io.quorate.kv.v1.WriteReply;
import io.quorate.server.config.NodeConfig;
import io.quorate.server.digest.DivergenceMonitor;
import io.quorate.server.disk.DiskFullGuard;
import io.quorate.server.kv.Failures;
import io.quorate.server.kv.MethodTable;
import io.quorate.server.peer.PeerDirectory;
import io.quorate.server.program.MissingPrograms;
import io.quorate.server.program.ProgramCommands;
import io.quorate.server.program.StateResumption;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Answers dry runs of writes: it makes the checks that come before a proposal, and proposes nothing. Thread-safe. */
public final class DryRuns {

    private final NodeConfig config;
    private final ConsensusEngine engine;
    private final DivergenceMonitor divergence;
    private final MissingPrograms missing;
    private final StateResumption resumption;
    private final DiskFullGuard disks;
    private final ProgramCommands programs;
    private final MethodTable service;

    public DryRuns(
            NodeConfig config,
            ConsensusEngine engine,
            DivergenceMonitor divergence,
            MissingPrograms missing,
            StateResumption resumption,
            DiskFullGuard disks,
            ProgramCommands programs,
            PeerDirectory peers) {
        this.config = config;
        this.engine = engine;
        this.divergence = divergence;
        this.missing = missing;
        this.resumption = resumption;
        this.disks = disks;
        this.programs = programs;
        this.service = new MethodTable(new Failures(peers::clientAddress));
        service.onCall(KvMethod.WRITE, request -> run(request.getDryRun().getProgram()));
    }

    /** Serves the writes that are dry runs. */
    public KvService service() {
        return service;
    }

    private CompletionStage<WriteReply> run(String program) {
        Optional<String> suspended = resumption.obstacle();
        if (suspended.isPresent()) {
            throw KvFailure.answer(KvErrorCode.UNAVAILABLE, suspended.get(), false);
        }
        Optional<String> waiting = missing.waiting();
        if (waiting.isPresent()) {
            throw KvFailure.answer(KvErrorCode.UNAVAILABLE, "node " + config.self() + " " + waiting.get(), false);
        }
        if (divergence.divergence().isPresent()) {
            throw divergence.divergence().get().asException();
        }
        EngineStatus status = engine.status();
        if (!status.leading()) {
            throw new ConsensusError.NotLeader(status.leader().flatMap(status.membership()::member)).asException();
        }
        Optional<ConsensusException> noSpace = disks.refusal();
        if (noSpace.isPresent()) {
            throw noSpace.get();
        }
        WriteReply reply = WriteReply.getDefaultInstance();
        return program.isEmpty()
                ? CompletableFuture.completedFuture(reply)
                : programs.of(new ProgramCall(program, List.of())).thenApply(command -> reply);
    }
}
