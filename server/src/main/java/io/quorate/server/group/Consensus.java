package io.quorate.server.group;

import io.quorate.api.ConsensusEngine;
import io.quorate.api.SnapshotStore;
import io.quorate.runtime.generation.Generations;
import io.quorate.runtime.generation.SwitchableEngine;
import io.quorate.runtime.group.Group;
import java.util.Optional;

/**
 * What orders a replica's commands, and how its host has it started and stopped.
 *
 * @param group empty on a standalone node
 */
public record Consensus(ConsensusEngine engine, Optional<Group> group, Runnable start, Runnable stop) {
    public static Consensus of(Group group, Runnable start, Runnable stop) {
        return new Consensus(group.engine(), Optional.of(group), start, stop);
    }

    /** Empty on a standalone node. */
    public Optional<SwitchableEngine> switchable() {
        return group.map(Group::switchable);
    }

    /** Empty on a standalone node, and before the start. */
    public Optional<SnapshotStore> snapshots() {
        return group.flatMap(Group::snapshots);
    }

    public Generations generations() {
        return group.map(Group::generations).orElseGet(() -> Generations.fixed(engine.name()));
    }
}
