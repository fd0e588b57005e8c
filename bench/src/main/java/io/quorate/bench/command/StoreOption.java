package io.quorate.bench.command;

import picocli.CommandLine.Option;

/** The store that a benchmark uses, as an option. */
final class StoreOption {

    @Option(
            names = "--store",
            paramLabel = "NAME",
            description = "The store of keys and values (default: ${DEFAULT-VALUE}).")
    private String store = "rocksdb";

    String name() {
        return store;
    }
}
