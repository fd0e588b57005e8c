package io.quorate.cli.kv;

import picocli.CommandLine.Option;

/** The option {@code --limit}: the largest number of entries to read. */
final class LimitOption {

    @Option(
            names = "--limit",
            paramLabel = "N",
            defaultValue = "1000",
            description =
                    "The largest number of entries; 0 for all, as of one version (default:" + " ${DEFAULT-VALUE}).")
    private int limit;

    int get() {
        return limit == 0 ? Integer.MAX_VALUE : limit;
    }
}
