package io.quorate.kv;

/**
 * One version of a program.
 *
 * @param name a lower-case letter, then up to 31 lower-case letters, digits or '-'
 * @param version from 1 up
 */
public record ProgramId(String name, int version) {

    public ProgramId {
        if (!isName(name, 32) || name.charAt(0) < 'a' || version < 1) {
            throw new KvException(new KvError.Invalid(
                    "a program needs a name of 1 to 32 lower-case letters, digits or '-', and a version from 1 up, not '"
                            + name
                            + "' and "
                            + version));
        }
    }

    /**
     * Whether a text is 1 to {@code lengthMax} lower-case letters, digits or '-'. Internal.
     *
     * @hidden
     */
    public static boolean isName(String text, int lengthMax) {
        boolean isName = !text.isEmpty() && text.length() <= lengthMax;
        for (int i = 0; isName && i < text.length(); i++) {
            char letter = text.charAt(i);
            isName = (letter >= 'a' && letter <= 'z') || (letter >= '0' && letter <= '9') || letter == '-';
        }
        return isName;
    }

    @Override
    public String toString() {
        return "program '" + name + "' (version " + version + ")";
    }
}
