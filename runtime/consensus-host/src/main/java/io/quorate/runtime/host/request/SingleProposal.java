package io.quorate.runtime.host.request;

import io.quorate.api.ProposalResult;
import io.quorate.runtime.host.apply.PendingProposal;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.IntConsumer;

/** A proposal with its own future, and its own reservation against the proposal limits. */
public final class SingleProposal extends PendingProposal {

    private final int commandBytes;
    private final IntConsumer releaseCapacity;
    private final CompletableFuture<ProposalResult> outcome = new CompletableFuture<>();
    private boolean ended;

    /** @param releaseCapacity receives the size of the command when the proposal completes */
    public SingleProposal(int commandBytes, long deadlineNanos, IntConsumer releaseCapacity) {
        super(deadlineNanos);
        this.commandBytes = commandBytes;
        this.releaseCapacity = releaseCapacity;
    }

    public CompletionStage<ProposalResult> outcome() {
        return outcome;
    }

    @Override
    public void end(ProposalResult result) {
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
