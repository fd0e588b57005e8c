package io.quorate.testing.threads;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The tables of the page on threads: which threads may block, and the exceptions. */
record ThreadTable(List<Row> rows, List<String> exceptions) {

    private static final Pattern CODE = Pattern.compile("`([^`]+)`");

    /**
     * A name in the table.
     *
     * @param threads matches it, with {@code N} and {@code G} as numbers and {@code *} as any text
     */
    record Row(String name, Pattern threads, boolean mayBlock) {}

    static ThreadTable read(Path page) throws IOException {
        List<Row> rows = new ArrayList<>();
        List<String> exceptions = new ArrayList<>();
        for (String line : Files.readString(page)
                .lines()
                .filter(each -> each.startsWith("| "))
                .toList()) {
            String[] cells = line.split("\\|", -1);
            String last = cells[cells.length - 2].strip();
            Matcher names = CODE.matcher(cells[1]);
            while (names.find()) {
                if (last.equals("yes") || last.equals("no")) {
                    rows.add(new Row(names.group(1), pattern(names.group(1)), last.equals("yes")));
                } else {
                    exceptions.add(names.group(1));
                }
            }
        }
        return new ThreadTable(rows, exceptions);
    }

    /** Pools append numbers to the names of their threads. */
    private static Pattern pattern(String name) {
        return Pattern.compile(name.replaceAll("\\b[NG]\\b", "[0-9]+").replace("*", ".*") + "(-[0-9]+)*");
    }

    /** The first row that names a thread. */
    Optional<Row> rowOf(String thread) {
        return rows.stream()
                .filter(row -> row.threads.matcher(thread).matches())
                .findFirst();
    }

    /** Whether the method of this frame is an exception, which may block on any thread. */
    boolean excuses(StackWalker.StackFrame frame) {
        String type = frame.getClassName();
        return exceptions.contains(
                type.substring(type.lastIndexOf('.') + 1).replace('$', '.') + "." + frame.getMethodName());
    }
}
