package io.quorate.bench.report;

import io.quorate.cli.command.Amount;
import java.util.Locale;

/** The number formats and sentences that the text reports share. */
public final class Figures {

    private Figures() {}

    /** A number with two decimals below 10, and with one above. */
    public static String number(double value) {
        return String.format(Locale.ROOT, value < 10 ? "%.2f" : "%.1f", value);
    }

    public static String equality(boolean equal) {
        return equal ? "equal" : "DIFFER";
    }

    /** The sentence about the machine's load average before the run. */
    public static String load(Machine machine) {
        return "Load before: "
                + number(machine.loadBefore())
                + " on "
                + Amount.of(machine.processors(), "processors")
                + ".";
    }

    /** Explains how the figures and ratios of a table were computed. It has no full stop. */
    public static String method(int rounds, double confidence) {
        return "Medians over "
                + Amount.of(rounds, "rounds")
                + "; ratios by pairs within rounds, with intervals of "
                + Math.round(confidence * 100)
                + " % confidence";
    }
}
