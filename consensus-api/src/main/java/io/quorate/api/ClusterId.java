package io.quorate.api;

import java.util.regex.Pattern;

/**
 * The name of a cluster. Nodes refuse connections and directories of other clusters.
 *
 * @param name 1 to 64 characters, each a letter, a digit or one of {@code . _ -}
 */
public record ClusterId(String name) {

    private static final Pattern NAME = Pattern.compile("[A-Za-z0-9._-]{1,64}");

    public ClusterId {
        if (!NAME.matcher(name).matches()) {
            throw new IllegalArgumentException(
                    "cluster name '" + name + "' is not 1 to 64 letters, digits, '.', '_' or '-'");
        }
    }

    @Override
    public String toString() {
        return name;
    }
}
