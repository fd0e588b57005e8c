package io.quorate.cli.command;

import java.io.PrintWriter;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Shows progress by redrawing one line on standard error. Prints nothing if that is a file or a pipe, unless it is
 * {@link #alsoInLogs}.
 */
public final class ProgressLine {

    /** The value for a total that is unknown. */
    public static final long UNKNOWN = -1;

    private static final long EVERY_NANOS = TimeUnit.MILLISECONDS.toNanos(200);
    private static final long LOGGED_EVERY_NANOS = TimeUnit.SECONDS.toNanos(5);
    private static final int BAR = 30;

    private final PrintWriter err;
    private final boolean terminal;
    private final String unit;
    private final long beginNanos = System.nanoTime();
    private long shownNanos = beginNanos - EVERY_NANOS;
    private long firstDone = -1;

    private int width;
    private boolean isLogged;

    /** @param unit what is counted, in the plural, such as {@code bytes} */
    public ProgressLine(PrintWriter err, String unit) {
        this(err, unit, Terminal.showsProgress());
    }

    public ProgressLine(PrintWriter err, String unit, boolean terminal) {
        this.err = err;
        this.unit = unit;
        this.terminal = terminal;
    }

    /** Makes this write a whole line every few seconds to a file or a pipe. */
    public ProgressLine alsoInLogs() {
        isLogged = true;
        return this;
    }

    /** Shows the progress, unless it was shown a moment ago. */
    public void update(long done, long all, String suffix) {
        if (firstDone < 0) {
            firstDone = done;
        }
        update(() -> line(done, all, System.nanoTime() - beginNanos, suffix));
    }

    /** As {@link #update(long, long, String)}, with the caller's own text. */
    void update(Supplier<String> text) {
        long now = System.nanoTime();
        if (terminal && now - shownNanos >= EVERY_NANOS) {
            shownNanos = now;
            show(text.get());
        } else if (!terminal && isLogged && now - shownNanos >= LOGGED_EVERY_NANOS) {
            shownNanos = now;
            err.println(text.get());
            err.flush();
        }
    }

    private String line(long done, long all, long nanos, String suffix) {
        double rate = nanos <= 0 ? 0 : (done - firstDone) * 1e9 / nanos;
        String speed = rate > 0 ? String.format(Locale.ROOT, ", %,.0f/s", rate) : "";
        if (all == UNKNOWN) {
            return String.format(Locale.ROOT, "%,d %s%s%s", done, Amount.unit(done, unit), speed, suffix);
        }
        double share = all <= 0 ? 1 : Math.min(1, Math.max(0, done / (double) all));
        String figures = String.format(
                Locale.ROOT,
                " %3.0f %% %,d of %,d %s%s%s",
                share * 100,
                done,
                all,
                Amount.unit(all, unit),
                speed,
                suffix);
        int bar = Math.max(0, Math.min(BAR, widthMax() - figures.length() - 2));
        int full = (int) Math.round(share * bar);
        return "[" + "#".repeat(full) + ".".repeat(bar - full) + "]" + figures;
    }

    /** The longest line that does not wrap. A wrapped line could not be redrawn. */
    private static int widthMax() {
        return Terminal.columns() - 1;
    }

    private void show(String line) {
        String shown = line.substring(0, Math.min(line.length(), widthMax()));
        width = Math.max(width, shown.length());
        err.print("\r" + shown + " ".repeat(width - shown.length()));
        err.flush();
    }

    /** Erases the progress line, so that another message can be printed in its place. */
    public void clear() {
        if (width > 0) {
            err.print("\r" + " ".repeat(width) + "\r");
            err.flush();
            width = 0;
        }
    }

    /** Shows the final progress, and ends the line. */
    public void end(long done, long all) {
        if (terminal) {
            show(line(done, all, System.nanoTime() - beginNanos, ""));
            err.println();
        }
    }
}
