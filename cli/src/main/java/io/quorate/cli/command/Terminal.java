package io.quorate.cli.command;

import java.io.PrintWriter;

/** The terminal of this process, as the launcher script describes it in system properties. */
public final class Terminal {
    private Terminal() {}

    /** Whether {@code out} is the standard output of this process, and that is a terminal. */
    public static boolean isTerminal(PrintWriter out) {
        return out instanceof StandardOutput && Boolean.getBoolean("quorate.terminal.output");
    }

    /** Whether standard error is a terminal. Progress is shown only there. */
    public static boolean showsProgress() {
        return Boolean.getBoolean("quorate.terminal");
    }

    /** The width of the terminal, or 80 if it is unknown. */
    public static int columns() {
        int columns = Integer.getInteger("quorate.columns", 0);
        return columns > 0 ? columns : Table.COLUMNS;
    }
}
