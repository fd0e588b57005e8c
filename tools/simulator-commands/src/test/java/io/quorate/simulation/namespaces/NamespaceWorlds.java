package io.quorate.simulation.namespaces;

import io.quorate.api.internal.DurableFiles;
import io.quorate.simulation.EngineChangeWorlds;
import io.quorate.simulation.groups.GroupWorlds;
import io.quorate.testkit.sim.Fault;
import io.quorate.testkit.sim.SimOptions;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.EnumSet;
import java.util.Optional;
import java.util.Set;

/** Worlds of five or six servers with namespaces, under the faults of machines and operators. */
public final class NamespaceWorlds {

    private static final int SLOW_DISK_EVERY = 16;

    private NamespaceWorlds() {}

    /** Runs a world, and returns the rule that it breaks. */
    public static Optional<String> brokenRule(long seed) {
        return run(seed, 0).report().failure();
    }

    /** Runs a world, and keeps the last lines of its trace. */
    public static GroupWorlds.Run run(long seed, int traceLines) {
        try {
            Path directory = Files.createTempDirectory("namespaces");
            try {
                return run(seed, traceLines, directory);
            } finally {
                DurableFiles.deleteTree(directory);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static GroupWorlds.Run run(long seed, int traceLines, Path directory) {
        // Only the operator destroys data, and knows which losses a group survives.
        Set<Fault> faults = EnumSet.complementOf(EnumSet.of(Fault.AMNESIA, Fault.DISGUISE, Fault.BIT_ROT));
        if (seed % SLOW_DISK_EVERY != 0) {
            faults.remove(Fault.SLOW_DISK);
        }
        int size = seed % 3 == 0 ? 6 : 5;
        SimOptions options = SimOptions.DEFAULT
                .withNodes(size, size)
                .withFaults(faults)
                .withTurmoil(Duration.ofSeconds(12))
                .withOperationsPerSecond(1);
        NamespaceWorld world = new NamespaceWorld(seed, directory);
        return new GroupWorlds.Run(
                EngineChangeWorlds.ofServers(seed)
                        .withOptions(options)
                        .running(() -> world)
                        .trace(seed, traceLines),
                world.counts());
    }
}
