package io.quorate.simulation.compare;

import io.quorate.bench.answer.Answer;
import io.quorate.bench.answer.Aspect;
import io.quorate.bench.answer.Finding;
import io.quorate.testkit.race.Course;
import io.quorate.testkit.race.Finish;
import io.quorate.testkit.race.Race;
import java.util.ArrayList;
import java.util.List;
import java.util.function.ToDoubleFunction;

/**
 * How the engines did in one course. The names of the components are the JSON format.
 *
 * @param answer which is better in this course
 */
record CourseResult(String course, Answer answer, List<Row> results) {

    /**
     * What a difference needs. It is so high because a report has dozens of figures, and every report has the same
     * seeds: a user cannot expose a chance difference by running it again.
     */
    private static final double CONFIDENCE = 0.9999;

    /** A difference with this confidence is worth more runs. */
    private static final double HINT_CONFIDENCE = 0.99;

    /** How often a course runs at least, if its first runs only hint at a difference. */
    static final int RUNS_AFTER_HINT = 6;

    /**
     * The figures of one engine, over all runs.
     *
     * @param pauseMillis the longest time of a run without a result, as the median of the runs
     * @param worstPauseMillis that of all runs
     * @param doneShare the requests that had succeeded 20 s after the last one
     * @param bytes what the nodes send for one request, without the overhead of a transport
     * @param replacementMillis how long replacing all voters took; not a number in other courses
     */
    record Row(
            String engine,
            double p50Millis,
            double p99Millis,
            double pauseMillis,
            double worstPauseMillis,
            double doneShare,
            double perSecond,
            double bytes,
            double messages,
            double replacementMillis,
            double worstReplacementMillis) {}

    /** The runs of one engine, with the seeds from 1 on. */
    private record Runs(Entrants.Entry entry, List<Finish> finishes) {

        String name() {
            return entry.candidate().name();
        }

        void extendTo(int count, Course course) {
            for (long seed = finishes.size() + 1L; seed <= count; seed++) {
                finishes.add(Race.runOnce(course, entry.entrant(), seed));
            }
        }

        Row row() {
            Finish sum = new Finish();
            finishes.forEach(sum::add);
            return new Row(
                    name(),
                    sum.latencyMillis(0.5),
                    sum.latencyMillis(0.99),
                    sum.gapMillis(0.5),
                    sum.gapMillis(1),
                    sum.doneShare(),
                    sum.perSecond(),
                    sum.bytesPerCommand(),
                    sum.messagesPerCommand(),
                    sum.replacementMillis(0.5),
                    sum.replacementMillis(1));
        }

        /** If requests were left waiting, the pause has had no end. */
        Finding.Series series(Aspect aspect) {
            ToDoubleFunction<Finish> figure = switch (aspect) {
                case LATENCY -> finish -> finish.latencyMillis(0.5);
                case TAIL -> finish -> finish.latencyMillis(0.99);
                case CAPACITY -> Finish::perSecond;
                case BYTES -> Finish::bytesPerCommand;
                case PAUSE -> finish -> finish.doneShare() < 1 ? Double.POSITIVE_INFINITY : finish.gapMillis(1);
            };
            return new Finding.Series(
                    name(), finishes.stream().map(figure::applyAsDouble).toList());
        }
    }

    /**
     * Runs the course, and compares each two engines in these aspects, seed by seed.
     *
     * @param times the least number of runs
     */
    static CourseResult of(String name, Course course, List<Entrants.Entry> entries, int times, List<Aspect> aspects) {
        List<Runs> all = entries.stream()
                .map(entry -> new Runs(entry, new ArrayList<>()))
                .toList();
        all.forEach(runs -> runs.extendTo(times, course));
        if (hasHint(name, all, aspects)) {
            all.forEach(runs -> runs.extendTo(RUNS_AFTER_HINT, course));
        }
        List<Finding> findings = compare(name, all, aspects, CONFIDENCE);
        List<Row> rows = all.stream().map(Runs::row).toList();
        List<String> problems = rows.stream()
                .filter(row -> row.doneShare() < 1)
                .map(row -> "With " + row.engine() + ", requests of " + name + " were LEFT WAITING.")
                .toList();
        return new CourseResult(
                name,
                Answer.of(entries.stream().map(Entrants.Entry::candidate).toList(), findings, problems, List.of()),
                rows);
    }

    /** Whether the runs suggest a difference that they do not prove. One without a ratio has no proof. */
    private static boolean hasHint(String name, List<Runs> all, List<Aspect> aspects) {
        List<Finding> hinted = compare(name, all, aspects, HINT_CONFIDENCE);
        List<Finding> strict = compare(name, all, aspects, CONFIDENCE);
        for (int i = 0; i < hinted.size(); i++) {
            Finding confirmation = strict.get(i);
            if (hinted.get(i).better() != null && (confirmation.better() == null || confirmation.ratio() == null)) {
                return true;
            }
        }
        return false;
    }

    private static List<Finding> compare(String name, List<Runs> all, List<Aspect> aspects, double confidence) {
        List<Finding> findings = new ArrayList<>();
        for (int i = 0; i < all.size(); i++) {
            for (Runs right : all.subList(i + 1, all.size())) {
                for (Aspect aspect : aspects) {
                    Finding.of(aspect, name, all.get(i).series(aspect), right.series(aspect), confidence)
                            .ifPresent(findings::add);
                }
            }
        }
        return findings;
    }
}
