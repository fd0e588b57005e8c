package io.quorate.admin.status;

import java.util.regex.Pattern;

/** Quotes the arguments of suggested commands, so that they can be pasted into a POSIX shell. */
public final class ShellWord {

    private static final Pattern PLAIN = Pattern.compile("[\\p{L}\\p{N}_./:@%+=,-]+");

    private ShellWord() {}

    /** The argument as it is, or in single quotes if a shell would split or expand it. */
    public static String of(Object word) {
        String text = word.toString();
        return PLAIN.matcher(text).matches() ? text : "'" + text.replace("'", "'\\''") + "'";
    }
}
