package io.quorate.server.group;

import io.quorate.api.ConsensusEngine;
import io.quorate.api.ConsensusError;
import io.quorate.api.EngineEvent;
import io.quorate.api.StateMachine;
import io.quorate.runtime.group.EventLog;
import io.quorate.server.digest.Rebuild;
import io.quorate.server.lifecycle.NodeService;
import io.quorate.server.lifecycle.StopSignal;
import io.quorate.server.program.MissingPrograms;
import io.quorate.server.thread.Scheduler;
import java.nio.file.Path;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Starts and stops the group's engine, and stops the node if the engine fails. */
public final class EngineService implements NodeService {
    private static final Logger LOG = LoggerFactory.getLogger(EngineService.class);

    private final Rebuild rebuild;
    private final StateMachine machine;
    private final ConsensusEngine engine;

    private final Consensus group;

    private final MissingPrograms programs;
    private final StopSignal stop;
    private final Scheduler scheduler;

    public EngineService(
            Path folder,
            Consensus group,
            StateMachine machine,
            MissingPrograms programs,
            StopSignal stop,
            Scheduler scheduler) {
        this.scheduler = scheduler;
        this.rebuild = new Rebuild(folder);
        this.machine = machine;
        this.engine = group.engine();
        this.group = group;
        this.programs = programs;
        this.stop = stop;
    }

    @Override
    public Phase phase() {
        return Phase.ENGINE;
    }

    @Override
    public void start() {
        engine.addListener(new EventLog());
        engine.addListener(event -> {
            if (event.kind() == EngineEvent.Kind.FAILED) {
                failed(event);
            }
        });
        group.start().run();
        if (group.group().isPresent()) {
            rebuild.finishWith(machine, engine, group.snapshots(), scheduler::blocking);
        }
    }

    /**
     * Handles a failure of the engine by stopping the node. If the cause is a committed call of a program that this
     * node lacks, the node stays up instead, so that its status can name the program.
     */
    private void failed(EngineEvent event) {
        Optional<String> waiting = programs.waiting();
        if (waiting.isPresent()) {
            LOG.error("node {} {}", event.node(), waiting.get());
        } else {
            stop.raise(engine.status().failure().orElseGet(() -> new ConsensusError.InvariantBroken(event.detail())));
        }
    }

    @Override
    public void stop() {
        group.stop().run();
    }
}
