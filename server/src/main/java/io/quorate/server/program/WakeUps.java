package io.quorate.server.program;

import io.quorate.kv.KvCommand;
import io.quorate.kv.KvException;
import io.quorate.kv.program.Keyspace;
import io.quorate.kv.state.ProgramState;
import io.quorate.kv.state.VersionedStore;
import io.quorate.server.clock.Clocks;
import io.quorate.server.kv.ReplicatedDatabase;
import io.quorate.server.kv.WriteGate;
import io.quorate.server.lifecycle.NodeService;
import io.quorate.server.thread.Scheduler;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Proposes a wake-up for each program whose wake time is due. Only the leader proposes it, and only if every member has
 * the program.
 */
public final class WakeUps implements NodeService {

    private static final Logger LOG = LoggerFactory.getLogger(WakeUps.class);

    private final ProgramState state;
    private final ReplicatedDatabase database;
    private final WriteGate gate;
    private final ProgramCommands commands;
    private final Clocks clocks;
    private final DeadlineTask task;

    public WakeUps(
            VersionedStore store,
            ReplicatedDatabase database,
            WriteGate gate,
            ProgramCommands commands,
            Clocks clocks,
            Scheduler scheduler) {
        this.state = store.programs();
        this.database = database;
        this.gate = gate;
        this.commands = commands;
        this.clocks = clocks;
        this.task = new DeadlineTask(store, clocks, scheduler, this::nextWakeTime, this::wakeDuePrograms);
    }

    @Override
    public void start() {
        task.start();
    }

    /** The earliest wake time of any program. Ignores programs whose jars were removed, since nothing can wake them. */
    private long nextWakeTime() {
        long next = Keyspace.NEVER;
        for (Map.Entry<String, Long> wake : state.wakeTimes().entrySet()) {
            if (wake.getValue() < next && state.available().has(wake.getKey())) {
                next = wake.getValue();
            }
        }
        return next;
    }

    private Optional<CompletionStage<?>> wakeDuePrograms() {
        long now = clocks.comparedMillis();
        CompletableFuture<?>[] proposed = state.wakeTimes().entrySet().stream()
                .filter(wake -> wake.getValue() <= now)
                .map(Map.Entry::getKey)
                .sorted()
                .flatMap(program -> commands.wakeUp(program).map(command -> propose(program, command)).stream())
                .toArray(CompletableFuture<?>[]::new);
        return proposed.length == 0 ? Optional.empty() : Optional.of(CompletableFuture.allOf(proposed));
    }

    private CompletableFuture<Long> propose(String program, KvCommand.Run command) {
        return gate.pass(() -> database.execute(command, Optional.empty()))
                .whenComplete((version, failure) -> {
                    if (failure != null && failure.getCause() instanceof KvException rejected) {
                        LOG.warn(
                                "the wake-up of program '{}' failed, and runs again: {}",
                                program,
                                rejected.getMessage());
                    }
                })
                .toCompletableFuture();
    }
}
