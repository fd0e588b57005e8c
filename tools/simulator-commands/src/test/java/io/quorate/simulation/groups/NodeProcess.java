package io.quorate.simulation.groups;

import io.quorate.api.NodeId;
import io.quorate.api.Transport;
import io.quorate.runtime.platform.Disk;
import io.quorate.testkit.sim.SimHost;
import io.quorate.testkit.sim.SimRandom;
import java.util.UUID;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * What a node with many groups gets from its simulated process.
 *
 * @param diskLanes creates an executor whose tasks take as long as a sync
 * @param opening the ID of this boot
 * @param counts gets the name of each thing that the world counts
 * @param violations gets each rule that is broken
 */
record NodeProcess(
        NodeId id,
        Disk folder,
        Supplier<Executor> diskLanes,
        UUID opening,
        Transport transport,
        PassLanes lanes,
        LongSupplier worldMillis,
        SimRandom random,
        Consumer<String> log,
        Consumer<String> counts,
        Consumer<String> violations) {

    static NodeProcess of(SimHost host, Consumer<String> counts) {
        return new NodeProcess(
                host.id(),
                host.folder(),
                host::newDiskLane,
                host.opening(),
                host.transport(),
                new PassLanes(host.laneSource()::lanes, host::isDead, host.random("passes"), counts),
                host::worldMillis,
                host.random("node"),
                host::log,
                counts,
                host::fail);
    }
}
