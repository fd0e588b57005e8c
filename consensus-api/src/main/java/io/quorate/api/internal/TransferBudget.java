package io.quorate.api.internal;

import java.time.Duration;

/**
 * The limits that all transfers of snapshots on one node share. Internal.
 *
 * @param sent limits the chunks that the node sends
 * @param requested limits the bytes that the node requests
 * @param windowBytesMax the most bytes that one transfer has requested and not yet written
 * @param answers what the transfers know of their links
 * @hidden
 */
public record TransferBudget(RateLimit sent, RateLimit requested, long windowBytesMax, FastestAnswers answers) {

    /** Longer than the pause between two polls of a transfer, which would else lower its rate. */
    private static final Duration BURST = Duration.ofMillis(250);

    /**
     * A window gets a part of the heap, and must fit into a peer's send queue.
     *
     * @param bytesPerSecond the limit in each direction; 0 for none
     * @param queueBytesMax the size of this node's send queues, which stands for that of its peers
     */
    public static TransferBudget of(long bytesPerSecond, long queueBytesMax) {
        return new TransferBudget(
                new RateLimit(bytesPerSecond, BURST),
                new RateLimit(bytesPerSecond, BURST),
                Math.min(queueBytesMax / 4 * 3, Runtime.getRuntime().maxMemory() / 16),
                new FastestAnswers());
    }
}
