package io.quorate.simulation;

import io.quorate.api.Providers;
import io.quorate.cli.command.GivenOptions;
import io.quorate.cli.command.Terminal;
import io.quorate.server.log.Logging;
import io.quorate.testkit.people.Act;
import io.quorate.testkit.people.PeopleSimulation;
import io.quorate.testkit.search.Search;
import io.quorate.testkit.search.SearchBounds;
import io.quorate.testkit.search.SearchReport;
import io.quorate.testkit.search.SearchedEngine;
import io.quorate.testkit.sim.SimOptions;
import io.quorate.testkit.sim.SimReport;
import io.quorate.testkit.sim.SimRequest;
import io.quorate.testkit.sim.SimStats;
import io.quorate.testkit.sim.SimulatedEngine;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.ServiceLoader;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/**
 * {@code quorate sim}: runs an engine in one simulated world after the other, or in the exhaustive search, until a rule
 * is broken.
 */
@Command(
        name = "sim",
        description = "Runs an engine in simulated worlds where everything that can go wrong does.",
        mixinStandardHelpOptions = true,
        exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {
            "0:every rule was kept",
            "1:a rule was broken, or a search gave up before its bounds",
            "2:wrong usage"
        },
        footerHeading = "%nExamples:%n",
        footer = {
            "  quorate sim --engine raft --seeds 1000",
            "  quorate sim --engine paxos --seeds 500 --nodes 4 --quorum simple:3,2",
            "  quorate sim --engine raft --seed 4711",
            "  quorate sim --engine paxos --people --seeds 200",
            "  quorate sim --engine raft --exhaustive --depth 10"
        })
final class SimCommand implements Callable<Integer> {

    private static final int DONE = 0;
    private static final int BROKEN = 1;
    private static final int PROGRESS_MAX = 20;

    @Option(names = "--engine", required = true, paramLabel = "NAME", description = "The engine: raft or paxos.")
    private String engine = "";

    @Option(
            names = "--seeds",
            paramLabel = "N",
            defaultValue = "100",
            description = "How many worlds to run (default ${DEFAULT-VALUE}).")
    private int seeds;

    @Option(
            names = "--first",
            paramLabel = "SEED",
            defaultValue = "1",
            description = "The first world's seed (default ${DEFAULT-VALUE}).")
    private long first;

    @Option(names = "--seed", paramLabel = "SEED", description = "Runs only this world, and prints its events.")
    private @Nullable Long seed;

    @Option(
            names = "--lines",
            paramLabel = "N",
            defaultValue = "400",
            description = "How many of the newest lines of events to print (default ${DEFAULT-VALUE}).")
    private int lines;

    @Option(
            names = "--nodes",
            paramLabel = "N",
            description = "How many nodes each cluster has (default: drawn from the seed).")
    private @Nullable Integer nodes;

    @Option(
            names = "--quorum",
            paramLabel = "QUORUM",
            description = "The kind of quorum: majority, simple:q1,q2, weighted:id=w,..., grid:RxC"
                    + " (default: drawn from the seed).")
    private @Nullable String quorum;

    @Option(
            names = "--turmoil",
            paramLabel = "SECONDS",
            description = "Virtual seconds of faults in each world (default 5; 12 with --people).")
    private @Nullable Integer turmoil;

    @Option(names = "--minutes", paramLabel = "M", description = "Starts no new world after M minutes.")
    private @Nullable Integer minutes;

    @Option(
            names = "--people",
            description = "Runs two clusters with an operator who wipes, copies and swaps folders,"
                    + " swaps addresses, and edits configs.")
    private boolean people;

    @Option(names = "--json", description = "Prints one JSON object.")
    private boolean json;

    @ArgGroup(exclusive = false, heading = "%nInstead of worlds from seeds:%n")
    private @Nullable SearchOptions search;

    /** Set by picocli. */
    @Spec
    private CommandSpec spec = CommandSpec.create();

    @Override
    public Integer call() {
        check("--seeds", seeds, 1, Integer.MAX_VALUE);
        check("--lines", lines, 1, 1_000_000);
        check("--nodes", nodes, 1, SimOptions.NODES_MAX);
        check("--turmoil", turmoil, 1, 86_400);
        check("--minutes", minutes, 1, 525_600);
        checkCombination();
        Logging.silence();
        if (search != null && search.isExhaustive()) {
            return searchAll(search);
        }
        SimulatedEngine simulated = Providers.load("simulated engine", ServiceLoader.load(SimulatedEngine.class))
                .named(engine);
        Duration length = turmoil == null ? null : Duration.ofSeconds(turmoil);
        Worlds worlds = people ? withPeople(simulated, length) : ofMachines(simulated, length);
        return seed == null ? runMany(worlds) : replay(worlds, seed);
    }

    /** Runs the world of a seed, and keeps the last lines of its trace. */
    private interface Worlds {
        SimReport run(long seed, int traceLines);
    }

    private Worlds ofMachines(SimulatedEngine simulated, @Nullable Duration length) {
        SimRequest request = new SimRequest(nodes, quorum, length);
        return (one, traceLines) -> simulated.simulation(one, request).trace(one, traceLines);
    }

    private Worlds withPeople(SimulatedEngine simulated, @Nullable Duration length) {
        PeopleSimulation simulation = new PeopleSimulation(
                List.of(new PeopleSimulation.Engine(Providers.engines().named(engine), simulated)),
                length == null ? PeopleSimulation.TURMOIL : length,
                List.of(Act.values()));
        return (one, traceLines) -> simulation.run(one, traceLines).report();
    }

    private void checkCombination() {
        GivenOptions given = GivenOptions.of(spec);
        if (people) {
            given.refuse("is not possible with --people", "--exhaustive", "--nodes", "--quorum");
        }
        if (search != null) {
            if (quorum != null && !quorum.equals("majority")) {
                given.refuse("is not possible with --exhaustive, which searches with majorities", "--quorum");
            }
            given.ignore("with --exhaustive", "--seeds", "--first", "--seed", "--lines", "--turmoil", "--minutes");
        } else if (seed == null) {
            given.ignore("without --seed", "--lines");
        } else {
            given.ignore("with --seed", "--seeds", "--first", "--minutes");
            if (json) {
                given.ignore("with --json", "--lines");
            }
        }
    }

    private int searchAll(SearchOptions options) {
        SearchedEngine searched = Providers.load("searched engine", ServiceLoader.load(SearchedEngine.class))
                .named(engine);
        SearchBounds bounds;
        try {
            bounds = options.bounds(searched.bounds(), nodes);
        } catch (IllegalArgumentException e) {
            throw new ParameterException(spec.commandLine(), String.valueOf(e.getMessage()), e);
        }
        SearchReport report = Search.of(searched.protocol(), bounds).run(this::printProgress);
        PrintWriter out = spec.commandLine().getOut();
        if (json) {
            out.println(SimJson.of(engine, report));
        } else {
            report.schedule().forEach(out::println);
            out.println(engine + ": " + report);
        }
        return report.broken().isEmpty() && report.exhausted() ? DONE : BROKEN;
    }

    private void printProgress(SearchReport report) {
        if (!json && Terminal.showsProgress()) {
            PrintWriter progress = spec.commandLine().getErr();
            progress.printf(
                    Locale.ROOT,
                    "  depth %d, %,d states, %,.0f states/s%n",
                    report.depth(),
                    report.states(),
                    report.statesPerSecond());
            progress.flush();
        }
    }

    private int runMany(Worlds worlds) {
        SimStats sum = new SimStats();
        int step = Math.max(1, seeds / PROGRESS_MAX);
        for (int i = 0; i < seeds && !isTimeUp(sum); i++) {
            long next = first + i;
            SimReport report = worlds.run(next, 0);
            sum.add(report.stats());
            if (report.failure().isPresent()) {
                return print(sum, next, report.failure().get());
            }
            if ((i + 1) % step == 0 && !json && Terminal.showsProgress()) {
                PrintWriter progress = spec.commandLine().getErr();
                progress.println("  " + (i + 1) + " of " + seeds + " worlds");
                progress.flush();
            }
        }
        return print(sum, 0, null);
    }

    private int replay(Worlds worlds, long one) {
        SimReport report = worlds.run(one, lines);
        if (!json) {
            PrintWriter out = spec.commandLine().getOut();
            report.trace().forEach(out::println);
            out.println();
        }
        return print(report.stats(), one, report.failure().orElse(null));
    }

    private int print(SimStats stats, long at, @Nullable String failure) {
        PrintWriter out = spec.commandLine().getOut();
        if (json) {
            out.println(SimJson.of(engine, stats, at, failure, replayCommand(at)));
        } else {
            out.println(engine + ": " + stats);
            if (failure == null) {
                out.println("every rule was kept");
            } else {
                out.println("seed " + at + " broke a rule: " + failure);
                out.println("replay it: " + replayCommand(at));
            }
        }
        return failure == null ? DONE : BROKEN;
    }

    private String replayCommand(long at) {
        StringBuilder text = new StringBuilder("./quorate sim --engine ");
        text.append(engine).append(" --seed ").append(at);
        append(text, "--nodes", nodes);
        append(text, "--quorum", quorum);
        append(text, "--turmoil", turmoil);
        return people ? text + " --people" : text.toString();
    }

    private static void append(StringBuilder text, String option, @Nullable Object value) {
        if (value != null) {
            text.append(' ').append(option).append(' ').append(value);
        }
    }

    private boolean isTimeUp(SimStats sum) {
        return minutes != null && sum.realNanos() >= Duration.ofMinutes(minutes).toNanos();
    }

    private void check(String option, @Nullable Integer value, int min, int max) {
        if (value != null && (value < min || value > max)) {
            throw new ParameterException(
                    spec.commandLine(), option + ": " + value + " is not within " + min + " to " + max);
        }
    }
}
