package io.quorate.cli.command;

import java.io.PrintWriter;

/** Prints warnings: lines about something that the user should know, although the command works. */
public final class Warning {

    private Warning() {}

    public static void print(PrintWriter to, String text) {
        to.println("warning: " + TypedName.in(text));
    }
}
