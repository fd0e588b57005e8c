package io.quorate.bench.throughput;

import io.quorate.bench.answer.Answer;
import io.quorate.bench.answer.Aspect;
import io.quorate.bench.answer.Candidate;
import io.quorate.bench.answer.Finding;
import io.quorate.bench.report.Machine;
import io.quorate.bench.throughput.ClusterReport.Breakdown;
import io.quorate.bench.throughput.ClusterReport.Check;
import io.quorate.bench.throughput.ClusterReport.FailOver;
import io.quorate.bench.throughput.ClusterReport.Observations;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Draws the {@link Answer} from the samples. Of the closed loops with the same operations, the lightest shows the
 * latency, and the heaviest the capacity. Each open loop shows the latency at its rate. All of these show the bytes,
 * since batching can reverse who sends fewer.
 */
final class ClusterAnswer {

    private final ClusterOptions options;
    private final List<Combination> combinations;
    private final Observations seen;
    private final SampleAnalysis analysis;

    ClusterAnswer(ClusterOptions options, Observations seen, SampleAnalysis analysis) {
        this.options = options;
        this.combinations = options.combinations();
        this.seen = seen;
        this.analysis = analysis;
    }

    Answer draw(Machine machine, @Nullable Double diskSyncMicros) {
        List<Finding> findings = new ArrayList<>();
        for (int i = 0; i < combinations.size(); i++) {
            for (Combination right : combinations.subList(i + 1, combinations.size())) {
                if (combinations.get(i).isComparable(right)) {
                    findings.addAll(new Pair(combinations.get(i), right).findings());
                }
            }
        }
        return Answer.of(
                combinations.stream()
                        .map(each -> new Candidate(name(each), options.config(each)))
                        .toList(),
                findings,
                combinations.stream().flatMap(each -> problem(each).stream()).toList(),
                new Caveats(options, seen, analysis).all(machine, diskSyncMicros));
    }

    private String name(Combination combination) {
        return combination.nameAmong(combinations);
    }

    /** The first thing that went wrong with a combination. States that differ come first. */
    private Optional<String> problem(Combination combination) {
        Stream<String> states = seen.checks().stream()
                .filter(check -> check.combination().equals(combination))
                .filter(check -> check.fails(options))
                .map(ClusterAnswer::describe);
        Stream<String> breakdowns = seen.breakdowns().stream()
                .filter(breakdown -> breakdown.combination().equals(combination))
                .map(Breakdown::why)
                .map(why -> "it BROKE DOWN: " + why);
        Stream<String> failures = seen.samples().stream()
                .filter(sample -> sample.measured().combination().equals(combination))
                .filter(sample -> sample.failures() > 0)
                .map(sample -> "operations FAILED at %s: %s"
                        .formatted(sample.measured().workload(), sample.why()));
        Stream<String> outages = seen.failOvers().stream()
                .filter(each -> each.combination().equals(combination) && !each.hasEnded())
                .map(each -> "the fail-over after "
                        + each.failure().describe()
                        + " had NO END; --fail-over none leaves it out");
        return Stream.of(states, breakdowns, failures, outages)
                .flatMap(Function.identity())
                .findFirst()
                .map(problem -> "With " + name(combination) + ", " + problem + ".");
    }

    private static String describe(Check check) {
        return "the replicas %s after %s: %s"
                .formatted(
                        check.has(Agreement.Verdict.DIFFERENT) ? "DIFFER" : "COULD NOT BE COMPARED",
                        check.after(),
                        Objects.requireNonNull(check.agreement()).detail());
    }

    /** Two combinations that may be compared. */
    private final class Pair {
        private final Combination left;
        private final Combination right;
        private final List<Finding> findings = new ArrayList<>();

        Pair(Combination left, Combination right) {
            this.left = left;
            this.right = right;
        }

        List<Finding> findings() {
            List<Workload> all = options.workloads();
            for (Workload load : all) {
                boolean isLight = !load.isClosed() || load.equals(load.lightestAmong(all));
                boolean isHeaviest = load.isClosed() && load.equals(load.heaviestAmong(all));
                if (isLight) {
                    add(Aspect.LATENCY, load, sample -> sample.p50Micros() / 1e3);
                    add(Aspect.TAIL, load, sample -> sample.p99Micros() / 1e3);
                }
                if (isHeaviest) {
                    add(Aspect.CAPACITY, load, Sample::opsPerSecond);
                }
                if (isLight || isHeaviest) {
                    add(Aspect.BYTES, load, Sample::bytesPerOp);
                }
            }
            for (LeaderFailure failure : options.failures(left)) {
                add(Aspect.PAUSE, failure.describe(), combination -> pauses(combination, failure));
            }
            return findings;
        }

        private void add(Aspect aspect, Workload load, ToDoubleFunction<Sample> figure) {
            if (analysis.isSound(new Sample.Case(left, load)) && analysis.isSound(new Sample.Case(right, load))) {
                add(
                        aspect,
                        load.toString(),
                        combination -> analysis.samplesOf(new Sample.Case(combination, load)).stream()
                                .map(figure::applyAsDouble)
                                .toList());
            }
        }

        private void add(Aspect aspect, String condition, Function<Combination, List<Double>> figures) {
            Finding.of(
                            aspect,
                            condition,
                            new Finding.Series(name(left), figures.apply(left)),
                            new Finding.Series(name(right), figures.apply(right)),
                            options.confidence())
                    .ifPresent(findings::add);
        }

        private List<Double> pauses(Combination combination, LeaderFailure failure) {
            return seen.failOvers().stream()
                    .filter(each -> each.combination().equals(combination))
                    .filter(each -> each.failure() == failure)
                    .map(FailOver::pauseMillis)
                    .toList();
        }
    }
}
