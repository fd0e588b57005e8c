package io.quorate.server.program;

import io.quorate.api.ConsensusEngine;
import io.quorate.api.EngineStatus;
import io.quorate.kv.KvCommand;
import io.quorate.kv.program.TimeToLive;
import io.quorate.kv.state.VersionedStore;
import io.quorate.server.clock.Clocks;
import io.quorate.server.kv.ReplicatedDatabase;
import io.quorate.server.lifecycle.NodeService;
import io.quorate.server.thread.Scheduler;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/**
 * Proposes a time tick, the command that deletes expired keys, whenever a deadline is due. Only the leader proposes it,
 * and only if every member can apply it.
 */
public final class KeyExpiry implements NodeService {
    private final ConsensusEngine engine;
    private final ReplicatedDatabase database;
    private final MemberPrograms members;
    private final DeadlineTask task;

    public KeyExpiry(
            ConsensusEngine engine,
            VersionedStore store,
            ReplicatedDatabase database,
            MemberPrograms members,
            Clocks clocks,
            Scheduler scheduler) {
        this.engine = engine;
        this.database = database;
        this.members = members;
        this.task = new DeadlineTask(
                store, clocks, scheduler, () -> store.programs().deadlines().next(), this::proposeTimeTick);
    }

    @Override
    public void start() {
        task.start();
    }

    private Optional<CompletionStage<?>> proposeTimeTick() {
        EngineStatus status = engine.status();
        return status.leading() && members.allHave(TimeToLive.ID, MemberPrograms.idsOf(status))
                ? Optional.of(database.execute(new KvCommand.Tick(), Optional.empty()))
                : Optional.empty();
    }
}
