package io.quorate.cli.cluster;

import picocli.CommandLine.Option;

/** The option {@code --force}: removes or demotes a voter even if no quorum remains. */
final class ForceOption {

    @Option(
            names = "--force",
            description = "Makes the change even if the remaining voters then have no quorum: the cluster"
                    + " stops until enough of them are back.")
    private boolean forced;

    boolean isSet() {
        return forced;
    }
}
