package io.quorate.bench.answer;

import io.quorate.bench.stats.Ratio;
import io.quorate.cli.command.Table;
import java.io.PrintWriter;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.List;

/** Prints an {@link Answer} for a terminal. */
public final class AnswerText {

    private AnswerText() {}

    /** Prints all of it, and an empty line. */
    public static void print(Answer answer, PrintWriter out) {
        printSentences(answer, out);
        out.println();
        Answer.byPair(answer.findings()).forEach(pair -> printFindings(pair, out));
        for (Answer.Choice choice : answer.choices()) {
            printWrapped("", choice.heading() + ":", out);
            choice.config().forEach(line -> out.println("    " + line));
            out.println();
        }
        printCaveats(answer.caveats(), out);
        out.println();
    }

    public static void printSentences(Answer answer, PrintWriter out) {
        answer.problems().forEach(problem -> printWrapped("", problem, out));
        answer.sentences().forEach(sentence -> printWrapped("", sentence, out));
    }

    public static void printCaveats(List<String> caveats, PrintWriter out) {
        out.println("What this does and does not show:");
        caveats.forEach(caveat -> printWrapped("- ", caveat, out));
    }

    private static void printFindings(List<Finding> pair, PrintWriter out) {
        Table table = new Table("", "with", pair.get(0).left(), pair.get(0).right(), "first ÷ second", "");
        for (Finding finding : pair) {
            Ratio ratio = finding.ratio();
            table.row(
                    finding.title(),
                    finding.condition(),
                    figure(finding.leftMedian(), finding.unit()),
                    figure(finding.rightMedian(), finding.unit()),
                    ratio == null ? "-" : ratio.interval(),
                    finding.better() == null ? "" : "differs");
        }
        table.print(out);
        out.println();
    }

    private static String figure(double value, String unit) {
        if (Double.isInfinite(value)) {
            return "no end";
        }
        return BigDecimal.valueOf(value).round(new MathContext(3)).toPlainString() + " " + unit;
    }

    private static void printWrapped(String bullet, String text, PrintWriter out) {
        StringBuilder line = new StringBuilder(bullet);
        for (String word : text.split(" ", -1)) {
            if (line.length() > bullet.length() && line.length() + word.length() > Table.COLUMNS) {
                out.println(line.toString().stripTrailing());
                line = new StringBuilder(" ".repeat(bullet.length()));
            }
            line.append(word).append(' ');
        }
        out.println(line.toString().stripTrailing());
    }
}
