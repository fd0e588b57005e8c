package io.quorate.simulation.compare;

import io.quorate.bench.answer.Answer;
import io.quorate.bench.answer.AnswerText;
import io.quorate.cli.command.Table;
import java.io.PrintWriter;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * The results of {@code quorate compare}. The names of the components are the JSON format.
 *
 * @param answer that for the user's own case; null for built-in courses, which each have theirs
 */
record CompareReport(@Nullable Answer answer, List<CourseResult> courses, List<String> caveats) {

    /** Prints a course's table. */
    static void print(CourseResult result, PrintWriter out) {
        Table table = new Table(result.course(), "p50", "p99", "pause", "worst", "done", "bytes", "msgs");
        for (CourseResult.Row row : result.results()) {
            table.row(
                    row.engine(),
                    tenths(row.p50Millis()),
                    tenths(row.p99Millis()),
                    Math.round(row.pauseMillis()),
                    Math.round(row.worstPauseMillis()),
                    tenths(100 * row.doneShare()) + "%",
                    Math.round(row.bytes()),
                    tenths(row.messages()));
        }
        table.print(out);
        for (CourseResult.Row row : result.results()) {
            if (!Double.isNaN(row.replacementMillis())) {
                out.printf(
                        Locale.ROOT,
                        "%s: all voters replaced within %.0f ms, at worst %.0f%n",
                        row.engine(),
                        row.replacementMillis(),
                        row.worstReplacementMillis());
            }
        }
        out.println();
        out.flush();
    }

    /** Prints the user's own case; of built-in courses, only what follows the last one. */
    void print(PrintWriter out) {
        if (answer != null) {
            AnswerText.print(answer, out);
            courses.forEach(course -> print(course, out));
        }
        out.println("Times in ms. pause: the longest of a run, as the median of runs; worst: of all.");
        out.println("bytes and msgs: what the nodes send for each command.");
        if (answer == null) {
            out.println();
            AnswerText.printCaveats(caveats, out);
        }
    }

    private static String tenths(double value) {
        return String.format(Locale.ROOT, "%.1f", value);
    }
}
