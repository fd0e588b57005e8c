package io.quorate.runtime.host.request;

import io.quorate.api.Bytes;
import io.quorate.api.ProposalResult;
import io.quorate.runtime.host.apply.PendingProposal;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * Proposals that share one future and one reservation against the proposal limits. The batch completes when the last of
 * them has an outcome.
 */
public final class ProposalBatch {

    private final List<Bytes> commands;
    private final List<PendingProposal> proposals;
    private final Runnable releaseCapacity;
    private final CompletableFuture<List<ProposalResult>> outcomes = new CompletableFuture<>();
    private final ProposalResult[] results;
    private int pending;

    /**
     * @param commands at least one
     * @param releaseCapacity runs when the batch completes
     */
    public ProposalBatch(List<Bytes> commands, long deadlineNanos, Runnable releaseCapacity) {
        this.commands = commands;
        this.releaseCapacity = releaseCapacity;
        this.results = new ProposalResult[commands.size()];
        this.pending = commands.size();
        this.proposals = new ArrayList<>(commands.size());
        for (int i = 0; i < commands.size(); i++) {
            proposals.add(new Member(i, deadlineNanos));
        }
    }

    public List<Bytes> commands() {
        return commands;
    }

    /** One proposal for each command, in their order. */
    public List<PendingProposal> proposals() {
        return proposals;
    }

    public CompletionStage<List<ProposalResult>> outcomes() {
        return outcomes;
    }

    /** Keeps the first outcome of a proposal, and returns whether that completes the batch. */
    private synchronized boolean record(int index, ProposalResult result) {
        if (results[index] != null) {
            return false;
        }
        results[index] = result;
        pending--;
        return pending == 0;
    }

    private final class Member extends PendingProposal {
        private final int index;

        Member(int index, long deadlineNanos) {
            super(deadlineNanos);
            this.index = index;
        }

        @Override
        public void end(ProposalResult result) {
            if (record(index, result)) {
                releaseCapacity.run();
                outcomes.complete(Arrays.asList(results));
            }
        }
    }
}
