package io.quorate.kv;

import java.util.regex.Pattern;

/**
 * One version of a program.
 *
 * @param name a lower-case letter, then up to 31 lower-case letters, digits or '-'
 * @param version from 1 up
 */
public record ProgramId(String name, int version) {

    private static final Pattern NAME = Pattern.compile("[a-z][a-z0-9-]{0,31}");

    public ProgramId {
        if (!NAME.matcher(name).matches() || version < 1) {
            throw new KvException(
                    new KvError.Invalid(
                            "a program needs a name of 1 to 32 lower-case letters, digits or '-', and a version from 1 up, not '"
                                    + name
                                    + "' and "
                                    + version));
        }
    }

    @Override
    public String toString() {
        return "program '" + name + "' (version " + version + ")";
    }
}
