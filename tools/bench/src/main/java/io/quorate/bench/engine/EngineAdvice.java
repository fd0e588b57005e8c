package io.quorate.bench.engine;

import io.quorate.api.EngineLimits;
import io.quorate.api.Providers;
import io.quorate.bench.setup.ConfigLines;
import io.quorate.bench.setup.Network;
import io.quorate.bench.setup.Section;
import io.quorate.bench.throughput.Combination;
import io.quorate.bench.throughput.LeaderFailure;
import io.quorate.cli.command.Amount;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** What the answer of {@code quorate bench} says beyond its figures. */
final class EngineAdvice {

    private EngineAdvice() {}

    /**
     * The config of a server, and the calls of a replica's builder. A transport or a storage that is only for tests is
     * left out, and makes a combination unfit if others were measured.
     */
    static List<String> config(Combination chosen, List<Combination> all) {
        if (!ConfigLines.isFitForProduction(chosen.engine())
                || isOutdone(chosen, all, EngineAdvice::hasSockets)
                || isOutdone(chosen, all, EngineAdvice::hasDisk)) {
            return List.of();
        }
        Map<String, String> given = chosen.variant().settings();
        Map<String, String> settings = new TreeMap<>(given);
        List<String> calls = new ArrayList<>();
        settings.put("consensus.engine", chosen.engine());
        calls.add(ConfigLines.builderCall("engine", Section.ofEngine(chosen.engine()), given));
        if (hasSockets(chosen)) {
            settings.put("consensus.transport", chosen.transport());
            calls.add(ConfigLines.builderCall("transport", Section.ofTransport(chosen.transport()), given));
        }
        Section storage = Section.ofStorage(chosen.storage());
        if (hasDisk(chosen)
                && (!storage.valuesOf(given).isEmpty() || !chosen.storage().equals("wal"))) {
            settings.put("consensus.storage", chosen.storage());
            calls.add(ConfigLines.builderCall("storage", storage, given));
        }
        EngineLimits limits = ReplicaConfig.limitsOf(chosen);
        if (!limits.equals(EngineLimits.DEFAULT)) {
            calls.add(".limits(new EngineLimits(%d, %d, %dL, %d, Duration.ofMillis(%d)))"
                    .formatted(
                            limits.commandBytesMax(),
                            limits.pendingProposalsMax(),
                            limits.pendingBytesMax(),
                            limits.pendingReadsMax(),
                            limits.proposalTimeout().toMillis()));
        }
        List<String> lines = new ArrayList<>(ConfigLines.toml(settings));
        lines.add("# in Java: Replica.builder(...)" + String.join("", calls));
        return lines;
    }

    private static boolean isOutdone(Combination chosen, List<Combination> all, Predicate<Combination> isFit) {
        return !isFit.test(chosen) && all.stream().anyMatch(isFit);
    }

    private static boolean hasSockets(Combination parts) {
        return Providers.transports().named(parts.transport()).crossesProcesses();
    }

    private static boolean hasDisk(Combination parts) {
        return Providers.storages().named(parts.storage()).survivesProcess();
    }

    /** What was modelled, and what was not. */
    static List<String> caveats(EngineOptions options, List<Combination> all) {
        List<String> caveats = new ArrayList<>();
        UserWorkload workload = options.userWorkload();
        if (workload != null) {
            caveats.add("The state machine and its commands are those of " + workload.className() + ".");
        }
        Network network = options.network();
        if (!network.equals(Network.NONE)) {
            caveats.add("Modelled: " + network.describe() + "; node 1 leads.");
            engines(all, parts -> !options.isLedByFirst(parts))
                    .forEach(engine -> caveats.add(engine + " cannot be told which node leads."));
        }
        caveats.add("Not modelled: " + String.join("; ", leftOut(options, all)) + ".");
        caveats.add("All replicas, the load and the links share %s%s, which may limit the capacity."
                .formatted(
                        Amount.of(Runtime.getRuntime().availableProcessors(), "processors"),
                        options.isInProcess() ? " and one JVM" : ""));
        if (all.stream().allMatch(parts -> options.failures(parts).isEmpty())) {
            caveats.add("No fail-over was measured.");
        } else {
            engines(all, parts -> options.failures(parts).isEmpty())
                    .forEach(engine -> caveats.add(engine + " has NO fail-over."));
        }
        engines(all, parts -> !ConfigLines.isFitForProduction(parts.engine()))
                .forEach(engine -> caveats.add(engine + " is not for production, and is never recommended."));
        return caveats;
    }

    private static List<String> leftOut(EngineOptions options, List<Combination> all) {
        Network network = options.network();
        List<String> left = new ArrayList<>();
        if (options.userWorkload() == null) {
            left.add("the work of a state machine (see --workload)");
        }
        if (network.roundTrips().isEmpty()) {
            left.add("a delay between nodes (--rtt)");
        }
        if (network.bitsPerSecond() == 0) {
            left.add("a limit of bandwidth (--bandwidth)");
        }
        left.add(
                all.stream().allMatch(EngineAdvice::hasSockets)
                        ? "lost packets, jitter and TCP's slow start"
                        : "sockets, with the transport in memory, so a dead process closes none");
        if (all.stream().anyMatch(parts -> options.failures(parts).contains(LeaderFailure.MACHINE))) {
            left.add("keep-alives that time out, since a dead machine's connections stay up");
        }
        if (!all.stream().allMatch(EngineAdvice::hasDisk)) {
            left.add("a disk, with the log in memory (--storage wal)");
        } else if (network.syncs().isEmpty()) {
            left.add("a disk for each node (--sync), since all share this machine's");
        } else {
            left.add("the time of other writes than the log's, such as snapshots");
        }
        return left;
    }

    private static Stream<String> engines(List<Combination> all, Predicate<Combination> condition) {
        return all.stream().filter(condition).map(Combination::engine).distinct();
    }
}
