package io.quorate.simulation.compare;

import io.quorate.bench.answer.Answer;
import io.quorate.bench.answer.AnswerText;
import io.quorate.bench.answer.Aspect;
import io.quorate.bench.command.Checks;
import io.quorate.bench.report.JsonFile;
import io.quorate.bench.setup.SettingOptions;
import io.quorate.cli.command.ExitCode;
import io.quorate.cli.command.UsageException;
import io.quorate.server.log.Logging;
import io.quorate.testkit.race.Course;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code quorate compare}: runs the same scenarios with every engine, in virtual time. */
@Command(
        name = "compare",
        description = {
            "Compares engines in virtual time: the same groups, networks and disks.",
            "Runs the built-in courses, or your own network and load, with the options of 'quorate"
                    + " bench'. There, round trips take 2ms and syncs 1ms unless you say otherwise."
        },
        mixinStandardHelpOptions = true,
        exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {"0:compared", "1:an engine failed, or left requests waiting", "2:wrong usage"},
        footerHeading = "%nExamples:%n",
        footer = {
            "  quorate compare",
            "  quorate compare --course fail-over --times 20",
            "  quorate compare --rtt 2ms,70ms --sync 5ms --bandwidth 100Mbit/s --sizes 4096",
            "  quorate compare --engines paxos --rtt 2ms,70ms,70ms,70ms --vary quorum=majority,simple:4,2"
        })
public final class CompareCommand implements Callable<Integer> {

    private static final int TIMES_MAX = 10_000;

    private static final List<String> CAVEATS = List.of(
            "Not modelled: the work of processors, beyond 50 µs for a task and 10 µs for a caller, so neither a state machine nor the capacity that they allow; the overhead of a transport; jitter and TCP's slow start. 'quorate bench' has the first two.",
            "Callers are at the leader, and find a new one at once. A request counts from when it was due, also during an outage.",
            "A difference counts if its whole interval of 99.99 % confidence, over the seeds, is more than 2 % from 1; more --times find smaller ones.");

    @Option(names = "--course", paramLabel = "NAME", description = "Only this built-in course (default: all).")
    private String only = "";

    @Option(
            names = "--times",
            paramLabel = "N",
            defaultValue = "3",
            description =
                    "How often each engine runs each course at least (default ${DEFAULT-VALUE}). A course that hints at a difference runs at least "
                            + CourseResult.RUNS_AFTER_HINT
                            + " times.")
    private int times;

    @Option(names = "--json", description = "Prints the results as JSON.")
    private boolean json;

    @Mixin
    private Entrants entrants = new Entrants();

    @Mixin
    private OwnCase own = new OwnCase();

    /** Set by picocli. */
    @Spec
    private CommandSpec spec = CommandSpec.create();

    @Override
    public Integer call() {
        SettingOptions.refuseVariables(System.getenv());
        Map<String, Course> courses = UsageException.ifInvalid(this::check);
        Logging.silence();
        PrintWriter out = spec.commandLine().getOut();
        CompareReport report = own.isGiven() ? runOwn(courses) : runBuiltIn(courses, out);
        if (json) {
            out.println(JsonFile.text(report));
        } else {
            report.print(out);
        }
        return report.courses().stream()
                        .allMatch(course -> course.answer().problems().isEmpty())
                ? ExitCode.DONE
                : ExitCode.FAILED;
    }

    private Map<String, Course> check() {
        Checks.require(times >= 1 && times <= TIMES_MAX, "--times: " + times + " is not within 1 to " + TIMES_MAX);
        Checks.require(
                only.isEmpty() || !own.isGiven(),
                "--course has a network and a load of its own; leave it out to run yours");
        Map<String, Course> courses = own.isGiven() ? own.courses() : Courses.all();
        if (!only.isEmpty()) {
            Checks.require(courses.containsKey(only), "no course '" + only + "'; there are " + courses.keySet());
            courses.keySet().retainAll(List.of(only));
        }
        entrants.check(courses.values());
        return courses;
    }

    /** Prints each course when it has run, since all together take a while. */
    private CompareReport runBuiltIn(Map<String, Course> courses, PrintWriter out) {
        List<CourseResult> results = new ArrayList<>();
        courses.forEach((name, course) -> {
            List<Aspect> aspects = new ArrayList<>(List.of(Aspect.LATENCY, Aspect.TAIL, Aspect.BYTES));
            if (!course.happenings().isEmpty()) {
                aspects.add(Aspect.PAUSE);
            }
            CourseResult result = CourseResult.of(name, course, entrants.in(course, true), times, aspects);
            results.add(result);
            if (!json) {
                if (times > 1 || !result.answer().problems().isEmpty()) {
                    AnswerText.printSentences(result.answer(), out);
                }
                CompareReport.print(result, out);
            }
        });
        return new CompareReport(null, results, CAVEATS);
    }

    private CompareReport runOwn(Map<String, Course> courses) {
        List<Entrants.Entry> entries = entrants.in(courses.values().iterator().next(), false);
        List<CourseResult> results = new ArrayList<>();
        courses.forEach(
                (name, course) -> results.add(CourseResult.of(name, course, entries, times, aspectsOfOwn(course))));
        List<String> caveats = new ArrayList<>(CAVEATS);
        caveats.add(0, "The capacity is what --outstanding reaches; with more in flight, it may be higher.");
        caveats.addAll(0, entrants.describeSettings(entries));
        caveats.add(0, "Modelled: " + own.network().describe() + "; node 1 leads.");
        Answer answer = Answer.of(
                entries.stream().map(Entrants.Entry::candidate).toList(),
                results.stream()
                        .flatMap(each -> each.answer().findings().stream())
                        .toList(),
                results.stream()
                        .flatMap(each -> each.answer().problems().stream())
                        .toList(),
                caveats);
        return new CompareReport(answer, results, caveats);
    }

    private static List<Aspect> aspectsOfOwn(Course course) {
        if (!course.happenings().isEmpty()) {
            return List.of(Aspect.PAUSE);
        }
        return course.load().outstanding() > 1
                ? List.of(Aspect.LATENCY, Aspect.CAPACITY, Aspect.BYTES)
                : List.of(Aspect.LATENCY, Aspect.TAIL, Aspect.BYTES);
    }
}
