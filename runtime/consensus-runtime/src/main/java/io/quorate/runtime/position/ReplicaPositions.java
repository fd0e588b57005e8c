package io.quorate.runtime.position;

import io.quorate.api.ConsensusEngine;
import io.quorate.api.ConsensusError;
import io.quorate.api.Position;
import io.quorate.api.Positioned;
import io.quorate.api.ReadResult;
import io.quorate.api.Replica;
import io.quorate.api.StateLock;
import io.quorate.api.StateMachine;
import io.quorate.runtime.host.HostedEngine;
import io.quorate.runtime.platform.Lanes;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Names the positions of one replica's state, and lets reads wait for them. Thread-safe. */
public final class ReplicaPositions {
    /** Is told on the apply thread when queries can see a new position. */
    public interface Listener {
        /** The state has applied everything up to this index, which may be an old one. */
        void onApplied(long index);

        /** The state has begun at this index, or a snapshot has replaced it. */
        void onRestored(long index);
    }

    private final HistoryNames history;
    private final PositionWaits waits;
    private final TrackedStateMachine state;
    private volatile @Nullable HostedEngine hosted;

    /**
     * @param timeout how long a read waits
     * @param waitsMax how many reads may wait
     */
    public ReplicaPositions(
            StateMachine state,
            HistoryNames history,
            Lanes lanes,
            Duration timeout,
            int waitsMax,
            Listener... listeners) {
        this.history = history;
        this.waits = new PositionWaits(history, lanes, timeout, waitsMax);
        List<Listener> all =
                Stream.concat(Stream.of(listeners), Stream.of(waits)).toList();
        this.state = new TrackedStateMachine(state, all);
        long first = state.lastApplied();
        all.forEach(listener -> listener.onRestored(first));
    }

    public void start(ConsensusEngine engine) {
        hosted = engine instanceof HostedEngine own ? own : null;
    }

    /** The state machine to give to the engine. */
    public StateMachine stateMachine() {
        return state;
    }

    /** Completes when {@link Replica#readAt} may run its query, or with its refusal. */
    public CompletionStage<ReadResult> await(Position position) {
        CompletableFuture<ReadResult> result = waits.await(position);
        if (!result.isDone()) {
            hurry();
        }
        return result;
    }

    /** As {@link HostedEngine#hurry}. */
    public void hurry() {
        HostedEngine engine = hosted;
        if (engine != null) {
            engine.hurry();
        }
    }

    /** The position with this index. Call it only after {@link #await} has succeeded once. */
    public Position at(long index) {
        return history.at(index);
    }

    /**
     * Runs a query between two batches of commands, after {@link #await} has succeeded once.
     *
     * @param executor as for {@link StateLock#query}
     */
    public <T extends @Nullable Object> CompletionStage<Positioned<T>> query(Supplier<T> query, Executor executor) {
        return state.query(index -> new Positioned<>(query.get(), at(index)), executor);
    }

    /** Refuses the waiting reads, and later ones until it is called with null. */
    public void suspend(@Nullable ConsensusError why) {
        waits.suspend(why);
    }

    /** Refuses the waiting reads and all later ones. */
    public void fail(ConsensusError error) {
        waits.fail(error);
    }
}
