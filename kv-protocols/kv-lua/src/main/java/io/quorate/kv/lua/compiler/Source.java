package io.quorate.kv.lua.compiler;

import io.quorate.kv.lua.value.Values;

/** The source text of compiled functions: its name, and the total memory of those functions. */
public final class Source {

    private static final int LABEL_LENGTH_MAX = 43;
    private static final int SYNTAX_LABEL_LENGTH_MAX = 63;
    private static final int NAME_LENGTH_MAX = 72;

    private final String name;
    private long bytes;

    Source(String name) {
        this.name = Values.beforeZero(name.substring(0, Math.min(name.length(), NAME_LENGTH_MAX)));
    }

    public String name() {
        return name;
    }

    public long bytes() {
        return bytes;
    }

    void addBytes(long more) {
        bytes += more;
    }

    /** The name of this source text in runtime error messages. */
    public String label() {
        return label(LABEL_LENGTH_MAX);
    }

    String syntaxLabel() {
        return label(SYNTAX_LABEL_LENGTH_MAX);
    }

    private String label(int lengthMax) {
        if (name.startsWith("@") || name.startsWith("=")) {
            return name.substring(1);
        }
        int end = 0;
        while (end < Math.min(name.length(), lengthMax) && "\r\n".indexOf(name.charAt(end)) < 0) {
            end++;
        }
        return "[string \"" + name.substring(0, end) + (end < name.length() ? "..." : "") + "\"]";
    }
}
