package io.quorate.api;

import java.time.Duration;

/**
 * The limits that every engine enforces.
 *
 * @param commandBytesMax the largest command that this node admits; a larger one is refused with
 *     {@link ConsensusError.TooLarge} before anything happens. The commands that other nodes have admitted are
 *     replicated whatever their size. The project's storages allow 32 MiB
 * @param pendingProposalsMax the most pending proposals; an additional one is refused with
 *     {@link ConsensusError.Overloaded}. With the default number, a {@link Replica} queues further commands, one for
 *     each 256 bytes of {@code pendingBytesMax}
 * @param pendingBytesMax the largest total size of the pending commands
 * @param pendingReadsMax the most pending reads
 * @param proposalTimeout the time after which a pending proposal completes as {@link ProposalResult.Unknown}
 */
public record EngineLimits(
        int commandBytesMax,
        int pendingProposalsMax,
        long pendingBytesMax,
        int pendingReadsMax,
        Duration proposalTimeout) {

    /**
     * Commands of up to 4 MiB; 16,384 pending proposals with 64 MiB in total; 16,384 pending reads; a timeout of 10 s.
     */
    public static final EngineLimits DEFAULT =
            new EngineLimits(4 << 20, 16_384, 64L << 20, 16_384, Duration.ofSeconds(10));

    public EngineLimits {
        if (commandBytesMax < 1
                || pendingProposalsMax < 1
                || pendingBytesMax < commandBytesMax
                || pendingReadsMax < 1
                || proposalTimeout.isNegative()
                || proposalTimeout.isZero()) {
            throw new IllegalArgumentException("limits must be positive, and pendingBytesMax at least commandBytesMax: "
                    + commandBytesMax
                    + ", "
                    + pendingProposalsMax
                    + ", "
                    + pendingBytesMax
                    + ", "
                    + pendingReadsMax
                    + ", "
                    + proposalTimeout);
        }
    }

    /**
     * Checks that the largest allowed command fits into a message or record, so that no command is accepted which
     * cannot be sent or stored later.
     *
     * @param overheadBytesMax the most bytes that an engine adds to a command
     * @param what the name of the container, such as a message, for the error message
     * @param bytes the capacity of the container
     * @throws ConsensusException with {@link ConsensusError.Invalid} if command and overhead exceed the capacity
     */
    public void checkCommandFits(int overheadBytesMax, String what, int bytes) {
        if ((long) commandBytesMax + overheadBytesMax > bytes) {
            throw new ConsensusError.Invalid(
                            "commandBytesMax is %d, but %s of %d bytes holds a command of at most %d bytes; lower it, or raise that size"
                                    .formatted(commandBytesMax, what, bytes, bytes - overheadBytesMax))
                    .asException();
        }
    }
}
