package io.quorate.cli.command;

import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Set;

/** A text table whose columns are as wide as their contents. */
public final class Table {

    private static final int GAP = 2;
    private static final int REMARK_MIN = 20;

    /** The default width of a terminal. */
    public static final int COLUMNS = 80;

    private final List<List<String>> rows = new ArrayList<>();

    public Table(String... header) {
        rows.add(new ArrayList<>(Arrays.asList(header)));
    }

    /** Adds a row of as many cells as the header has. */
    public void row(Object... cells) {
        List<String> row = new ArrayList<>();
        for (Object cell : cells) {
            row.add(String.valueOf(cell));
        }
        rows.add(row);
    }

    /**
     * Prints the table. If the terminal is too narrow, drops columns, and then splits the table.
     *
     * @param optional the headers of columns that may be dropped, the least important first
     */
    public void print(PrintWriter out, String... optional) {
        boolean isTerminal = Terminal.isTerminal(out);
        print(out, isTerminal ? Terminal.columns() : Integer.MAX_VALUE, optional);
    }

    void print(PrintWriter out, int widthMax, String... optional) {
        for (String header : optional) {
            if (width() > widthMax) {
                int column = rows.get(0).indexOf(header);
                rows.forEach(row -> row.remove(column));
            }
        }
        wrapRemarks(widthMax);
        if (width() > widthMax) {
            printInParts(out, widthMax);
        } else {
            printUnsplit(out);
        }
    }

    /** Wraps the last column onto additional rows, if it has no header and so contains remarks. */
    private void wrapRemarks(int widthMax) {
        int last = rows.get(0).size() - 1;
        int left = widthMax - width() + widths()[last];
        if (!rows.get(0).get(last).isEmpty() || left < REMARK_MIN) {
            return;
        }
        for (int at = 1; at < rows.size(); at++) {
            String remark = rows.get(at).get(last);
            int end = remark.lastIndexOf(' ', left);
            if (remark.length() > left && end > 0) {
                List<String> next = new ArrayList<>(Collections.nCopies(last, ""));
                next.add(remark.substring(end + 1));
                rows.get(at).set(last, remark.substring(0, end));
                rows.add(at + 1, next);
            }
        }
    }

    /** Splits the table by columns. Each part repeats the leading columns that identify a row. */
    private void printInParts(PrintWriter out, int widthMax) {
        int columns = rows.get(0).size();
        int names = 1;
        while (names < columns - 1 && Set.copyOf(part(names, 0, 0).rows).size() < rows.size()) {
            names++;
        }
        int from = names;
        do {
            int to = columns;
            while (to > from + 1 && part(names, from, to).width() > widthMax) {
                to--;
            }
            if (from > names) {
                out.println();
            }
            part(names, from, to).printUnsplit(out);
            from = to;
        } while (from < columns);
    }

    private Table part(int names, int from, int to) {
        Table part = new Table();
        part.rows.clear();
        for (List<String> row : rows) {
            List<String> cells = new ArrayList<>(row.subList(0, names));
            cells.addAll(row.subList(from, to));
            part.rows.add(cells);
        }
        return part;
    }

    /** The length of its longest line. */
    private int width() {
        int[] widths = widths();
        return Arrays.stream(widths).sum() + GAP * (widths.length - 1);
    }

    private void printUnsplit(PrintWriter out) {
        int[] widths = widths();
        for (List<String> row : rows) {
            StringBuilder line = new StringBuilder();
            for (int i = 0; i < widths.length; i++) {
                line.append(row.get(i)).append(" ".repeat(widths[i] - row.get(i).length() + GAP));
            }
            out.println(line.toString().stripTrailing());
        }
    }

    private int[] widths() {
        int[] widths = new int[rows.get(0).size()];
        for (List<String> row : rows) {
            for (int i = 0; i < widths.length; i++) {
                widths[i] = Math.max(widths[i], row.get(i).length());
            }
        }
        return widths;
    }
}
