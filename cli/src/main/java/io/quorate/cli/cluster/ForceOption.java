package io.quorate.cli.cluster;

import picocli.CommandLine.Option;

/** Whether a vote is taken away at any price, as an option. */
final class ForceOption {

    @Option(
            names = "--force",
            description =
                    "Makes the change even if the remaining voters then have no quorum: the cluster"
                            + " stops until enough of them are back.")
    private boolean forced;

    boolean isSet() {
        return forced;
    }
}
