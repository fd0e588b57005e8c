package io.quorate.bench.report;

import io.quorate.bench.load.Cost;
import io.quorate.cli.command.Table;
import java.io.PrintWriter;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** The table of what one operation costs, with a column for each {@link Cost}. */
public final class CostTable {

    /** From here on, decimals say nothing. */
    private static final double WHOLE_FROM = 100;

    private final Table table;

    /** @param labels the headings of the columns that say what a row is about */
    public CostTable(String... labels) {
        this.table = new Table(Stream.concat(
                        Arrays.stream(labels), Arrays.stream(Cost.values()).map(Cost::heading))
                .toArray(String[]::new));
    }

    public void row(List<Object> labels, Map<Cost, Double> costs) {
        table.row(Stream.concat(labels.stream(), Arrays.stream(Cost.values()).map(cost -> text(cost.in(costs))))
                .toArray());
    }

    private static String text(double count) {
        if (Double.isNaN(count)) {
            return "-";
        }
        return count < WHOLE_FROM ? Figures.number(count) : Long.toString(Math.round(count));
    }

    public void print(PrintWriter out) {
        out.println("One operation costs all nodes together (- is unknown):");
        table.print(out);
        out.println();
    }
}
