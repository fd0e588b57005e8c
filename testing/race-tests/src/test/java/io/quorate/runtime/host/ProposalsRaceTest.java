package io.quorate.runtime.host;

import static io.quorate.races.Schedules.check;
import static io.quorate.races.Schedules.concurrently;
import static io.quorate.races.Schedules.explore;

import io.quorate.api.Bytes;
import io.quorate.api.ConsensusError;
import io.quorate.api.Replicas;
import io.quorate.races.Planted;
import io.quorate.races.RaceTest;
import io.quorate.runtime.host.request.ProposalBatch;
import io.quorate.runtime.host.request.SingleProposal;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicInteger;

class ProposalsRaceTest {

    private static final ConsensusError CLOSED = new ConsensusError.Closed();

    @RaceTest(@Planted(in = SingleProposal.class, right = "synchronized boolean endsNow", wrong = "boolean endsNow"))
    void aProposalFreesItsCapacityOnceAndBeforeItsOutcome() {
        explore(30, () -> {
            AtomicInteger held = new AtomicInteger(1);
            SingleProposal proposal = new SingleProposal(1, 0, bytes -> held.addAndGet(-bytes));
            CompletionStage<Integer> atOutcome = proposal.outcome().thenApply(result -> held.get());
            concurrently(() -> proposal.endAsUnknown(CLOSED), proposal::endWithoutResult);
            check(held.get() == 0 && atOutcome.toCompletableFuture().getNow(1) == 0, "freed once");
        });
    }

    @RaceTest(@Planted(in = ProposalBatch.class, right = "synchronized boolean record", wrong = "boolean record"))
    void aBatchEndsOnceWithAllOutcomes() {
        explore(40, () -> {
            AtomicInteger releases = new AtomicInteger();
            ProposalBatch batch = new ProposalBatch(List.of(Bytes.EMPTY, Bytes.EMPTY), 0, releases::incrementAndGet);
            concurrently(
                    () -> batch.proposals().forEach(proposal -> proposal.endAsUnknown(CLOSED)),
                    () -> batch.proposals().get(1).endWithoutResult());
            check(releases.get() == 1 && Replicas.isDone(batch.outcomes()), "it ends once");
        });
    }
}
