package io.quorate.testing.soak;

import static java.nio.file.StandardCopyOption.REPLACE_EXISTING;
import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toList;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;

/** Prints each failure at once, and in the end what the soak has covered. */
final class Report {

    /** The folder of the checkout that keeps failures and their inputs. No build cleans it. */
    static final String FINDINGS = "soak-findings";

    /** A kind that often fails would bury the others. The rest are only in the folder. */
    private static final int SHOWN_OF_A_KIND = 3;

    private static final int RULE_CHARS_MAX = 300;

    private final Path root;
    private final PrintStream out;
    private final List<Kind> kinds;
    private final Map<Kind, Long> tried = new HashMap<>();
    private final Map<Kind, Long> failed = new HashMap<>();
    private final List<String> commands = new ArrayList<>();

    Report(Path root, PrintStream out, List<Kind> kinds) {
        this.root = root;
        this.out = out;
        this.kinds = kinds;
    }

    void add(Kind kind, long seed, Outcome outcome) throws IOException {
        tried.merge(kind, outcome.tried(), Long::sum);
        if (outcome.failure().isEmpty()) {
            return;
        }
        Files.createDirectories(root.resolve(FINDINGS));
        String name = kind.test().substring(0, kind.test().indexOf('#')) + "-";
        List<String> repeating = new ArrayList<>();
        for (String finding : outcome.findings()) {
            Path kept = Path.of(FINDINGS, name + Path.of(finding).getFileName());
            Files.copy(Path.of(finding), root.resolve(kept), REPLACE_EXISTING);
            repeating.add(kind.commandFor(kept));
        }
        if (repeating.isEmpty()) {
            repeating.add(
                    kind.isFuzzTarget()
                            ? "./verify --soak 1m -pl :" + kind.module() + " -Dtest=" + kind.test()
                            : kind.commandFor(seed));
        }
        Path file = Path.of(FINDINGS, name + seed + ".txt");
        Files.writeString(
                root.resolve(file), String.join("\n", kind.name(), String.join("\n", repeating), outcome.failure()));
        if (failed.merge(kind, 1L, Long::sum) <= SHOWN_OF_A_KIND) {
            out.printf("FAILED %s; see %s%n  %s%n", kind.name(), file, ruleIn(outcome.failure()));
            repeating.forEach(command -> out.println("  " + command));
            commands.addAll(repeating);
        }
    }

    private static String ruleIn(String trace) {
        String message = trace.split("\tat ", 2)[0].replaceFirst("^([a-z\\d]+\\.)+", "");
        String rule = message.replaceAll("\\s+", " ").strip();
        return rule.substring(0, Math.min(rule.length(), RULE_CHARS_MAX));
    }

    /** Whether something has run, and nothing has failed. */
    boolean hasPassed() {
        return failed.isEmpty() && !tried.isEmpty();
    }

    void printSummary() {
        out.printf("%n%10s %6s %7s  %s%n", "tried", "failed", "kinds", "test");
        kinds.stream()
                .collect(groupingBy(Kind::test, TreeMap::new, toList()))
                .forEach((test, cases) -> out.printf(
                        "%10d %6d %7s  %s%n",
                        sum(tried, cases::contains),
                        sum(failed, cases::contains),
                        reached(cases::contains, "/"),
                        test));
        if (!commands.isEmpty()) {
            out.printf(
                    "%nThese commands repeat up to %d failures of each kind; %s has all.%n", SHOWN_OF_A_KIND, FINDINGS);
            commands.forEach(command -> out.println("  " + command));
        }
        out.println();
        if (tried.size() < kinds.size()) {
            out.printf("Left out for lack of time: %d kinds and targets.%n", kinds.size() - tried.size());
        }
        Predicate<Kind> isWorld = kind -> !kind.isFuzzTarget();
        out.printf(
                "%d worlds of %s kinds, %d inputs for %s fuzz targets, %d failed%n",
                sum(tried, isWorld),
                reached(isWorld, " of "),
                sum(tried, Kind::isFuzzTarget),
                reached(Kind::isFuzzTarget, " of "),
                sum(failed, kind -> true));
    }

    private long sum(Map<Kind, Long> counts, Predicate<Kind> isCounted) {
        return kinds.stream()
                .filter(isCounted)
                .mapToLong(k -> counts.getOrDefault(k, 0L))
                .sum();
    }

    private String reached(Predicate<Kind> isCounted, String separator) {
        return kinds.stream().filter(isCounted).filter(tried::containsKey).count()
                + separator
                + kinds.stream().filter(isCounted).count();
    }
}
