package io.quorate.kv.program;

/** Lets a short input stand for long strings, long numbers and deep nesting. */
public final class Repeats {

    private static final String MARK = "~";
    private static final int REPEATED_BYTES = 4;
    private static final int MARKS_MAX = 6;

    private Repeats() {}

    /** Repeats the four bytes after each of the first few tildes, which it drops. */
    public static String expand(String text, int times) {
        String[] parts = text.split(MARK, 1 + MARKS_MAX);
        StringBuilder expanded = new StringBuilder(parts[0]);
        for (int i = 1; i < parts.length; i++) {
            int end = Math.min(REPEATED_BYTES, parts[i].length());
            expanded.append(parts[i].substring(0, end).repeat(times)).append(parts[i], end, parts[i].length());
        }
        return expanded.toString();
    }
}
