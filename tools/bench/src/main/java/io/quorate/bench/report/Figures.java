package io.quorate.bench.report;

import io.quorate.cli.command.Amount;
import java.util.Locale;

/** The number formats and sentences that the text reports share. */
public final class Figures {

    private Figures() {}

    /** Formats a number with two decimals if it is below 10, and otherwise with one. */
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

    /** A sentence, without its final period, that explains how the figures and ratios of a table were computed. */
    public static String method(int rounds, double confidence) {
        return "Medians over "
                + Amount.of(rounds, "rounds")
                + "; ratios by pairs within rounds, with intervals of "
                + Math.round(confidence * 100)
                + " % confidence";
    }
}
