package io.quorate.cli.command;

import java.io.PrintWriter;

/** ANSI colours. They are used only on a terminal, and not if {@code NO_COLOR} is set. */
public enum Colour {
    GREEN(32),
    YELLOW(33),
    RED(31);

    private static final String ESCAPE = "\u001B[";

    private final int code;

    Colour(int code) {
        this.code = code;
    }

    /** A text in this colour, or unchanged if {@code out} shows no colours. */
    public String of(String text, PrintWriter out) {
        return areShown(out) ? ESCAPE + "1;" + code + "m" + text + ESCAPE + "0m" : text;
    }

    private static boolean areShown(PrintWriter out) {
        return Terminal.isTerminal(out)
                && System.getenv().getOrDefault("NO_COLOR", "").isEmpty()
                && !"dumb".equals(System.getenv("TERM"));
    }
}
