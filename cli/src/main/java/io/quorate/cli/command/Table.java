package io.quorate.cli.command;

import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Set;

/** A table for people, with columns as wide as they need. */
public final class Table {

    private static final int GAP = 2;
    private static final int REMARK_MIN = 20;

    /** What a terminal has, unless the user made it wider. */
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
     * Prints it; for a terminal that is too narrow without some columns, and then in parts.
     *
     * @param spare those that may be missing, the least important first
     */
    public void print(PrintWriter out, String... spare) {
        boolean isTerminal = Terminal.isTerminal(out);
        print(out, isTerminal ? Terminal.columns() : Integer.MAX_VALUE, spare);
    }

    void print(PrintWriter out, int room, String... spare) {
        for (String header : spare) {
            if (width() > room) {
                int column = rows.get(0).indexOf(header);
                rows.forEach(row -> row.remove(column));
            }
        }
        wrapRemarks(room);
        if (width() > room) {
            printInParts(out, room);
        } else {
            printWhole(out);
        }
    }

    /** A last column without a header has remarks, which go on in further rows. */
    private void wrapRemarks(int room) {
        int last = rows.get(0).size() - 1;
        int left = room - width() + widths()[last];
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

    /** Each part begins with the columns that tell the rows apart, and has at least one more. */
    private void printInParts(PrintWriter out, int room) {
        int columns = rows.get(0).size();
        int names = 1;
        while (names < columns - 1 && Set.copyOf(part(names, 0, 0).rows).size() < rows.size()) {
            names++;
        }
        int from = names;
        do {
            int to = columns;
            while (to > from + 1 && part(names, from, to).width() > room) {
                to--;
            }
            if (from > names) {
                out.println();
            }
            part(names, from, to).printWhole(out);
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

    private void printWhole(PrintWriter out) {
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
