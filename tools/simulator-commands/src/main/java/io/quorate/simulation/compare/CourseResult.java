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
import java.util.stream.LongStream;

/**
 * How the engines did in one course. The names of the components are the JSON format.
 *
 * @param answer which is better in this course
 */
record CourseResult(String course, Answer answer, List<Row> results) {

    static final double CONFIDENCE = 0.99;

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
    private record Runs(String name, List<Finish> finishes) {

        Row row() {
            Finish sum = new Finish();
            finishes.forEach(sum::add);
            return new Row(
                    name,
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
            ToDoubleFunction<Finish> figure =
                    switch (aspect) {
                        case LATENCY -> finish -> finish.latencyMillis(0.5);
                        case TAIL -> finish -> finish.latencyMillis(0.99);
                        case CAPACITY -> Finish::perSecond;
                        case BYTES -> Finish::bytesPerCommand;
                        case PAUSE ->
                                finish ->
                                        finish.doneShare() < 1
                                                ? Double.POSITIVE_INFINITY
                                                : finish.gapMillis(1);
                    };
            return new Finding.Series(name, finishes.stream().map(figure::applyAsDouble).toList());
        }
    }

    /** Runs the course, and compares each two engines in these aspects, seed by seed. */
    static CourseResult of(
            String name,
            Course course,
            List<Entrants.Entry> entries,
            int times,
            List<Aspect> aspects) {
        List<Runs> all =
                entries.stream()
                        .map(
                                entry ->
                                        new Runs(
                                                entry.candidate().name(),
                                                LongStream.rangeClosed(1, times)
                                                        .mapToObj(
                                                                seed ->
                                                                        Race.runOnce(
                                                                                course,
                                                                                entry.entrant(),
                                                                                seed))
                                                        .toList()))
                        .toList();
        List<Finding> findings = new ArrayList<>();
        for (int i = 0; i < all.size(); i++) {
            for (Runs right : all.subList(i + 1, all.size())) {
                for (Aspect aspect : aspects) {
                    Finding.of(
                                    aspect,
                                    name,
                                    all.get(i).series(aspect),
                                    right.series(aspect),
                                    CONFIDENCE)
                            .ifPresent(findings::add);
                }
            }
        }
        List<Row> rows = all.stream().map(Runs::row).toList();
        List<String> problems =
                rows.stream()
                        .filter(row -> row.doneShare() < 1)
                        .map(
                                row ->
                                        "With "
                                                + row.engine()
                                                + ", requests of "
                                                + name
                                                + " were LEFT WAITING.")
                        .toList();
        return new CourseResult(
                name,
                Answer.of(
                        entries.stream().map(Entrants.Entry::candidate).toList(),
                        findings,
                        problems,
                        List.of()),
                rows);
    }
}
