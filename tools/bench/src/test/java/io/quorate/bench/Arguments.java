package io.quorate.bench;

import picocli.CommandLine;

/** Creates the options of benchmarks as the command line does. */
public final class Arguments {

    private Arguments() {}

    /** Fills in the options from words that are separated by spaces. */
    public static <T> T parse(T options, String words) {
        new CommandLine(options).setCaseInsensitiveEnumValuesAllowed(true).parseArgs(words.split(" ", -1));
        return options;
    }
}
