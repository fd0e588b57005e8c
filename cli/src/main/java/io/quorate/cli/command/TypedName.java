package io.quorate.cli.command;

import io.quorate.admin.status.ShellWord;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The name under which the user has invoked this program, such as {@code ./quorate}. */
public final class TypedName {

    private static final String NAME = "quorate";

    /** Matches {@code quorate} only before a subcommand, since a cluster may have this name too. */
    private static final Pattern CALL = Pattern.compile(
            "(?<![\\w./-])quorate (?=(bench|cluster|completion|compare|config|demo|down|help"
                    + "|init|kv|manual|migrate|namespace|policy|serve|sim|status|tls|token|top|up|user|version|wal)\\b)");

    private TypedName() {}

    /** The name under which this program was invoked. The launcher script passes it in a system property. */
    public static String get() {
        return System.getProperty("quorate.command", NAME);
    }

    /**
     * Replaces {@code quorate} in the command lines within {@code text} by the name that the user typed, so that they
     * can be copied and run.
     */
    public static String in(String text) {
        return in(text, get());
    }

    /** Like {@link #in(String)}, for a program that was invoked as {@code typed}. */
    public static String in(String text, String typed) {
        return typed.equals(NAME)
                ? text
                : CALL.matcher(text).replaceAll(Matcher.quoteReplacement(ShellWord.of(typed) + " "));
    }
}
