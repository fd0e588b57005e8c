package io.quorate.cli.command;

import java.io.PrintWriter;
import java.util.Locale;
import java.util.concurrent.TimeUnit;

/**
 * Shows progress on standard error: one line that changes on a terminal, elsewhere a new line every
 * few seconds.
 */
public final class ProgressLine {

    /** Takes the place of an unknown total. */
    public static final long UNKNOWN = -1;

    private static final long EVERY_NANOS_ON_TERMINAL = TimeUnit.MILLISECONDS.toNanos(200);
    private static final long EVERY_NANOS = TimeUnit.SECONDS.toNanos(5);
    private static final int BAR = 30;

    /** Set by the script when standard error is a terminal. */
    private static final String TERMINAL = "quorate.terminal";

    private final PrintWriter err;
    private final boolean terminal;
    private final String unit;
    private final long beginNanos = System.nanoTime();
    private long saidNanos = beginNanos - EVERY_NANOS;
    private long firstDone = -1;
    private long saidDone = -1;
    private int width;

    /**
     * @param unit the unit of the counts, for people
     */
    public ProgressLine(PrintWriter err, String unit) {
        this(err, unit, Boolean.getBoolean(TERMINAL));
    }

    public ProgressLine(PrintWriter err, String unit, boolean terminal) {
        this.err = err;
        this.unit = unit;
        this.terminal = terminal;
    }

    /** Shows the progress, unless it was shown a moment ago. */
    public void update(long done, long all, String note) {
        long now = System.nanoTime();
        if (firstDone < 0) {
            firstDone = done;
        }
        if (now - saidNanos >= (terminal ? EVERY_NANOS_ON_TERMINAL : EVERY_NANOS)) {
            saidNanos = now;
            saidDone = done;
            say(line(done, all, now - beginNanos, note));
        }
    }

    private String line(long done, long all, long nanos, String note) {
        double rate = nanos <= 0 ? 0 : (done - firstDone) * 1e9 / nanos;
        String speed = rate > 0 ? String.format(Locale.ROOT, ", %,.0f/s", rate) : "";
        if (all == UNKNOWN) {
            return String.format(
                    Locale.ROOT, "%,d %s%s%s", done, Amount.unit(done, unit), speed, note);
        }
        double share = all <= 0 ? 1 : Math.min(1, Math.max(0, done / (double) all));
        String figures =
                String.format(
                        Locale.ROOT,
                        " %3.0f %% %,d of %,d %s%s%s",
                        share * 100,
                        done,
                        all,
                        Amount.unit(all, unit),
                        speed,
                        note);
        int bar = terminal ? Math.max(0, Math.min(BAR, room() - figures.length() - 2)) : BAR;
        int full = (int) Math.round(share * bar);
        return "[" + "#".repeat(full) + ".".repeat(bar - full) + "]" + figures;
    }

    /** A line that wraps cannot be drawn over. */
    private static int room() {
        return Terminal.columns() - 1;
    }

    private void say(String line) {
        if (terminal) {
            String shown = line.substring(0, Math.min(line.length(), room()));
            width = Math.max(width, shown.length());
            err.print("\r" + shown + " ".repeat(width - shown.length()));
            err.flush();
        } else {
            err.println(line);
        }
    }

    /** Makes room for another line; the next progress stands below it. */
    public void clear() {
        if (terminal && width > 0) {
            err.print("\r" + " ".repeat(width) + "\r");
            width = 0;
        }
    }

    /** Shows the final progress, and ends the line. */
    public void end(long done, long all) {
        if (terminal || done != saidDone) {
            say(line(done, all, System.nanoTime() - beginNanos, ""));
        }
        if (terminal) {
            err.println();
        }
    }
}
