package io.quorate.cli.command;

import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Option;

/** The option {@code --set}, which overrides settings of the config file. */
public final class SetOption {

    @Option(names = "--set", paramLabel = "KEY=VALUE", description = "Overrides a key of the file.")
    private List<String> sets = new ArrayList<>();

    /** The overrides, each as {@code key=value}. */
    public List<String> all() {
        return sets;
    }
}
