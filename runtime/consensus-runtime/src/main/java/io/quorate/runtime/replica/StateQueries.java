package io.quorate.runtime.replica;

import io.quorate.api.ConsensusEngine;
import io.quorate.api.ConsensusError;
import io.quorate.api.EngineStatus;
import io.quorate.api.Positioned;
import io.quorate.api.StateLock;
import io.quorate.api.StateMachine;
import io.quorate.api.TransactionalStateMachine;
import io.quorate.api.TypedAccess;
import io.quorate.api.TypedStateMachine;
import io.quorate.runtime.application.ApplicationCode;
import io.quorate.runtime.position.ReplicaPositions;
import io.quorate.runtime.session.ReplicaSessions;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Runs an application's queries in the way that its kind of state machine needs. */
record StateQueries(StateMachine state, ApplicationCode code, ConsensusEngine engine, ReplicaSessions sessions) {

    /** A query that runs at once if the state is free, and otherwise after its present user. */
    interface Query<T extends @Nullable Object> {
        /** @param executor as for {@link StateLock#query} */
        CompletionStage<T> run(Executor executor);
    }

    <T extends @Nullable Object> Query<T> plain(Supplier<T> query) {
        if (state instanceof TypedStateMachine<?, ?> typed) {
            return executor -> TypedAccess.runQuery(typed, () -> code.runLockingQuery(ifOpen(query)), executor);
        }
        return executor -> CompletableFuture.completedFuture(code.runQuery(ifOpen(query)));
    }

    /** A query that sees the state at exactly one position. */
    <T extends @Nullable Object> Query<Positioned<T>> positioned(Supplier<T> query) {
        return executor -> inTransaction(query)
                .map(CompletableFuture::completedStage)
                .orElseGet(() -> betweenBatches(query, executor));
    }

    /** Empty unless the state has a store that knows the position of a transaction. */
    private <T extends @Nullable Object> Optional<Positioned<T>> inTransaction(Supplier<T> query) {
        if (!(state instanceof TransactionalStateMachine<?, ?, ?> onDisk)) {
            return Optional.empty();
        }
        Supplier<T> open = ifOpen(query);
        return code.runQuery(() -> TypedAccess.queryOneState(
                onDisk, index -> new Positioned<>(open.get(), positions().at(index))));
    }

    private <T extends @Nullable Object> CompletionStage<Positioned<T>> betweenBatches(
            Supplier<T> query, Executor executor) {
        Supplier<T> locking = () -> code.runLockingQuery(ifOpen(query));
        return positions()
                .query(
                        state instanceof TypedStateMachine<?, ?> typed
                                ? () -> TypedAccess.runLocked(typed, locking)
                                : locking,
                        executor);
    }

    private ReplicaPositions positions() {
        return sessions.positions();
    }

    /** The application may have closed its state since the query was queued. */
    private <T extends @Nullable Object> Supplier<T> ifOpen(Supplier<T> query) {
        if (engine.status().health() == EngineStatus.Health.CLOSED) {
            throw new ConsensusError.Closed().asException();
        }
        return query;
    }
}
