package io.quorate.api;

import static io.quorate.api.Replicas.ONE;

import io.quorate.api.EngineStatus.Health;
import io.quorate.races.TaskQueue;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicInteger;

/** The engine of a sole leader, whose requests a thread of the scenario serves. */
public final class QueuedEngine implements ConsensusEngine {

    public final TaskQueue requests = new TaskQueue();

    /** How many of the next reads it refuses, as during an election. */
    public final AtomicInteger refusals = new AtomicInteger();

    private final StateMachine state;
    private volatile EngineListener listener = event -> {};
    private volatile boolean isClosed;
    private long position;

    public QueuedEngine(StateMachine state) {
        this.state = state;
    }

    @Override
    public CompletionStage<ProposalResult> propose(Bytes command) {
        CompletableFuture<ProposalResult> outcome = new CompletableFuture<>();
        requests.execute(() -> {
            position++;
            Bytes result =
                    state.apply(List.of(new Decision(position, 1, command))).get(0);
            outcome.complete(new ProposalResult.Decided(position, 1, result));
        });
        return outcome;
    }

    @Override
    public CompletionStage<ReadResult> read(ReadMode mode) {
        CompletableFuture<ReadResult> outcome = new CompletableFuture<>();
        requests.execute(() -> outcome.complete(
                refusals.getAndDecrement() > 0
                        ? new ReadResult.Refused(new ConsensusError.NotLeader(Optional.empty()))
                        : new ReadResult.Ready(position, () -> true)));
        return outcome;
    }

    @Override
    public EngineStatus status() {
        boolean runs = !isClosed;
        return new EngineStatus(
                ONE,
                name(),
                runs ? Health.RUNNING : Health.CLOSED,
                "",
                runs,
                Optional.of(ONE),
                1,
                0,
                0,
                0,
                Replicas.ALONE,
                List.of(),
                Optional.empty());
    }

    /** Replaces the only listener. */
    @Override
    public void addListener(EngineListener added) {
        listener = added;
    }

    @Override
    public void close() {
        isClosed = true;
        listener.onEvent(new EngineEvent(EngineEvent.Kind.CLOSED, ONE, 0, 1, 0, Optional.empty(), ""));
    }

    @Override
    public String name() {
        return "queued";
    }

    @Override
    public Set<Capability> capabilities() {
        return Set.of(Capability.FAIL_OVER);
    }

    @Override
    public void start() {}

    @Override
    public String explain() {
        return "";
    }

    @Override
    public CompletionStage<Boolean> handOver() {
        return CompletableFuture.completedFuture(false);
    }

    @Override
    public CompletionStage<Membership> changeMembership(MembershipChange change) {
        throw new UnsupportedOperationException();
    }

    @Override
    public CompletionStage<Void> transferLeadership(NodeId target) {
        throw new UnsupportedOperationException();
    }

    @Override
    public CompletionStage<Long> snapshot() {
        throw new UnsupportedOperationException();
    }
}
