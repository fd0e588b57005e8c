package io.quorate.runtime.host;

import io.quorate.api.ProposalResult;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.IntConsumer;

/** A proposal with its own future, and its own reservation against the proposal limits. */
final class SingleProposal extends PendingProposal {

    private final int commandBytes;
    private final IntConsumer releaseCapacity;
    private final CompletableFuture<ProposalResult> outcome = new CompletableFuture<>();
    private boolean ended;

    /**
     * @param releaseCapacity receives the size of the command when the proposal completes
     */
    SingleProposal(int commandBytes, long deadlineNanos, IntConsumer releaseCapacity) {
        super(deadlineNanos);
        this.commandBytes = commandBytes;
        this.releaseCapacity = releaseCapacity;
    }

    CompletionStage<ProposalResult> outcome() {
        return outcome;
    }

    @Override
    void end(ProposalResult result) {
        if (endsNow()) {
            releaseCapacity.accept(commandBytes);
            outcome.complete(result);
        }
    }

    private synchronized boolean endsNow() {
        boolean now = !ended;
        ended = true;
        return now;
    }
}
