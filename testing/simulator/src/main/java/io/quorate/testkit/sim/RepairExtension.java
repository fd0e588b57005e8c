package io.quorate.testkit.sim;

import io.quorate.api.ConsensusEngine;
import io.quorate.api.ConsensusError;
import io.quorate.api.Storage;
import io.quorate.api.StorageContext;
import io.quorate.runtime.storage.WalStorage;
import java.util.UUID;

/**
 * Decides how the nodes of one world treat a damaged disk. By default they repair nothing, and such a node stays down;
 * with {@link DiskDamage} they run the real repair.
 */
interface RepairExtension {

    /** Nodes repair nothing. */
    RepairExtension NONE = new RepairExtension() {};

    // ---- the phases of the world ----

    /** Called once, when the world begins. */
    default void start() {}

    /** Called when the fault phase ends. */
    default void onFaultsStopped() {}

    /** Called repeatedly while the world waits for the nodes to agree. */
    default void whileConverging() {}

    /**
     * Damages the disks of all nodes, after they have converged. Returns false if this simulated world has no such
     * damage.
     */
    default boolean damageAll() {
        return false;
    }

    // ---- a node ----

    /** Flips a bit on the disk of a node that is down. */
    default void flipBit(SimNode node) {
        node.flipBit();
    }

    /** Whether the node's disk was damaged, and the node is expected to repair it. */
    default boolean covers(SimNode node) {
        return false;
    }

    /** Called when the node refuses to start because its disk is damaged. */
    default void onRefused(SimNode node, String why) {
        node.lose(why);
    }

    /** Undoes the damage to a node that is down, before its disk is copied or replaced. */
    default void undoDamage(SimNode node) {}

    // ---- a process ----

    /** Opens the real storage on the node's simulated disk. */
    default Storage open(SimProcess process, StorageContext context, SimLanes lanes, UUID opening) {
        return WalStorage.open(process.node().disk(), context, lanes::disk, opening);
    }

    default void onEngineStarted(SimProcess process, ConsensusEngine engine) {}

    /** Called at the start of a clean stop of the process, as opposed to a crash. */
    default void onStopping(SimProcess process) {}

    /** Runs the repair instead of an engine. Only called if this {@link #covers} the node. */
    default void repair(SimProcess process, ConsensusError.Corrupt damage) {
        throw new IllegalStateException("this world has no repair");
    }

    /**
     * The lowest position that a peer's snapshot must have to supply the data that the repair of {@code process} is
     * waiting for; 0 if the repair is not waiting.
     */
    default long awaitedPosition(SimProcess process) {
        return 0;
    }
}
