package io.quorate.api;

import java.util.List;
import java.util.Optional;

/**
 * What a replica knows of the commands and timers that have failed in a way that may be the trouble of one machine,
 * such as with an {@link Error} or an {@link java.io.IOException}. The group rejects such a command once it has failed
 * at every member. See {@link GroupAdmin#failedCommands}.
 *
 * @param rejected the number of such rejections since this replica has started
 * @param lastRejected the newest of them
 * @param pending the failure at which this replica waits for its peers
 * @param awaited the members that it waits for; empty without a pending failure
 */
public record FailedCommands(
        long rejected, Optional<Failure> lastRejected, Optional<Failure> pending, List<NodeId> awaited) {

    /** Of a replica at which nothing has failed. */
    public static final FailedCommands NONE = new FailedCommands(0, Optional.empty(), Optional.empty(), List.of());

    /** Copies the list. */
    public FailedCommands {
        awaited = List.copyOf(awaited);
    }

    /**
     * The failure of one command or timer.
     *
     * @param type the name of the exception's class
     * @param message the beginning of the exception's message
     */
    public record Failure(long position, String type, String message) {}
}
