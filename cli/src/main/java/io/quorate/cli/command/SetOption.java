package io.quorate.cli.command;

import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Option;

/** Settings that take precedence over those of a config file, as an option. */
public final class SetOption {

    @Option(names = "--set", paramLabel = "KEY=VALUE", description = "Overrides a key of the file.")
    private List<String> sets = new ArrayList<>();

    /** Each {@code key=value}. */
    public List<String> all() {
        return sets;
    }
}
