package io.quorate.cli.command;

/** The terminal of this process. */
public final class Terminal {

    private Terminal() {}

    /** Its width, which the script tells; the usual one if it is not known. */
    public static int columns() {
        int told = Integer.getInteger("quorate.columns", 0);
        return told > 0 ? told : Table.COLUMNS;
    }
}
