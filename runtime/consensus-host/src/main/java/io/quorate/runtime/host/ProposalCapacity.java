package io.quorate.runtime.host;

import io.quorate.api.ConsensusError;
import io.quorate.api.EngineLimits;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * Counts the pending proposals of a replica against its {@link EngineLimits} and its share of the node's memory.
 * Thread-safe.
 */
final class ProposalCapacity {
    private final EngineLimits limits;
    private final MemoryBudget.Share share;
    private final AtomicInteger pendingProposals = new AtomicInteger();
    private final AtomicLong pendingBytes = new AtomicLong();

    ProposalCapacity(EngineLimits limits, MemoryBudget.Share share) {
        this.limits = limits;
        this.share = share;
    }

    /** Counts proposals with this total size, or returns why they do not fit. */
    @Nullable
    ConsensusError reserve(int count, long bytes) {
        ConsensusError full = count(count, bytes);
        if (full != null || share.tryAdd(count, bytes)) {
            return full;
        }
        free(count, bytes);
        return share.overloaded();
    }

    /**
     * As {@link #reserve}, for a command that a node with a higher limit has admitted. It may never fit, so it may
     * exceed limits that are not yet reached.
     */
    @Nullable
    ConsensusError reserveFromPeer(int bytes) {
        ConsensusError full = count(1, 0);
        if (full != null) {
            return full;
        }
        pendingBytes.addAndGet(bytes);
        if (share.tryAddFromPeer(bytes)) {
            return null;
        }
        free(1, bytes);
        return share.overloaded();
    }

    private @Nullable ConsensusError count(int count, long bytes) {
        if (pendingProposals.addAndGet(count) > limits.pendingProposalsMax()) {
            pendingProposals.addAndGet(-count);
            return new ConsensusError.Overloaded("pending proposals", limits.pendingProposalsMax());
        }
        if (pendingBytes.addAndGet(bytes) > limits.pendingBytesMax()) {
            free(count, bytes);
            return new ConsensusError.Overloaded("bytes of pending proposals", limits.pendingBytesMax());
        }
        return null;
    }

    void release(int count, long bytes) {
        share.remove(count, bytes);
        free(count, bytes);
    }

    private void free(int count, long bytes) {
        pendingProposals.addAndGet(-count);
        pendingBytes.addAndGet(-bytes);
    }

    /** Gives the share of the node's memory back. */
    void close() {
        share.close();
    }
}
