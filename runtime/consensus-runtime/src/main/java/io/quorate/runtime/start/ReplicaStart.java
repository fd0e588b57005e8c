package io.quorate.runtime.start;

import io.quorate.api.ConsensusError;
import io.quorate.api.ConsensusException;
import io.quorate.runtime.host.ThreadLanes;
import io.quorate.runtime.platform.Lanes;
import io.quorate.runtime.rejoin.Rejoin;
import io.quorate.runtime.rejoin.RejoinHost;
import io.quorate.support.OpenParts;
import java.time.Duration;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Starts a replica, whatever has happened to its folder. A {@code Replica}, a server and the simulator all run this
 * sequence, and differ only in their {@link Host}:
 *
 * <ol>
 *   <li>Open the folder, and start the replica on it. Usually that is all.
 *   <li>If a file is damaged, repair it, and open the folder again.
 *   <li>If the folder has no data, ask the peers whether it once had some.
 *   <li>If data are lost, {@link Rejoin}, and open the new folder. They are lost if the folder was wiped, is known to
 *       be an older copy, or is damaged beyond repair.
 * </ol>
 *
 * <p>A start rejoins at most once, and only a learner can. Any other replica keeps its folder, and gets its error: from
 * the start, or, if it has no data, by stopping right after it.
 *
 * @param <T> the running replica
 */
public final class ReplicaStart<T> {

    /** The state, the log and the snapshot may each need a repair, and more damage may appear. */
    private static final int REPAIRS_MAX = 7;

    /** The gate has shorter limits of its own; this one holds if its thread does not run. */
    private static final Duration ANSWERS_TIMEOUT = Duration.ofSeconds(15);

    /** The owner of a replica's folder. It is called by one step at a time, and may block. */
    public interface Host<T> {

        /**
         * Opens the folder, and starts the replica and its transport. Leaves nothing open if it fails.
         *
         * @param opening must be shown the storage and the gate, if the replica has peers
         */
        T open(Opening opening);

        /** Closes a replica that must rejoin before it can run. */
        void close(T replica);

        /**
         * Repairs the closed folder. Throws or fails with {@link ConsensusError.Corrupt} if that is impossible.
         *
         * @return empty if repair is off
         */
        Optional<CompletionStage<?>> repair(ConsensusError.Corrupt damage);

        /** Empty if this replica cannot rejoin. */
        Optional<RejoinHost> rejoinHost();
    }

    /**
     * What a start runs on.
     *
     * @param steps runs one task at a time; they call the host
     * @param lanes creates lanes whose loop may block on the disk
     * @param ids creates random IDs
     */
    public record Environment(Executor steps, Supplier<Lanes> lanes, Supplier<UUID> ids) {}

    private final Host<T> host;
    private final Environment environment;
    private final CompletableFuture<T> started = new CompletableFuture<>();

    /** What the present step has opened. */
    private final OpenParts parts = new OpenParts();

    /** The replica that waits for its peers' answers. */
    private @Nullable T waiting;

    private Optional<RejoinHost> rejoinHost;
    private boolean isRefused;
    private int repairs;

    private ReplicaStart(Host<T> host, Environment environment) {
        this.host = host;
        this.environment = environment;
        this.rejoinHost = host.rejoinHost();
    }

    /**
     * Starts a replica on the calling thread, which so runs all the code of the host. Blocks while a repair or a rejoin
     * waits for peers.
     *
     * @param threadName for the threads of a rejoin
     * @throws ConsensusException with {@link ConsensusError.Closed} if the thread is interrupted
     */
    public static <T> T await(Host<T> host, String threadName) {
        BlockingQueue<Runnable> steps = new LinkedBlockingQueue<>();
        ReplicaStart<T> start = new ReplicaStart<>(
                host, new Environment(steps::add, () -> new ThreadLanes(threadName), UUID::randomUUID));
        start.step(start::open);
        try {
            while (!start.started.isDone()) {
                steps.take().run();
            }
        } catch (InterruptedException e) {
            start.fail(new ConsensusException(new ConsensusError.Closed(), e));
            Thread.currentThread().interrupt();
        }
        try {
            return start.started.join();
        } catch (CompletionException e) {
            throw unchecked(e);
        }
    }

    /**
     * As {@link #await}, for what never rejoins, such as the log of a node with many groups.
     *
     * @param repair empty if repair is off
     */
    public static <T> T awaitRepaired(Supplier<T> open, Optional<Consumer<ConsensusError.Corrupt>> repair) {
        return await(new RepairOnly<>(open, repair), "start");
    }

    private record RepairOnly<T>(Supplier<T> opens, Optional<Consumer<ConsensusError.Corrupt>> repairs)
            implements Host<T> {

        @Override
        public T open(Opening opening) {
            return opens.get();
        }

        @Override
        public void close(T replica) {
            throw new IllegalStateException("only a rejoin closes a replica");
        }

        @Override
        public Optional<CompletionStage<?>> repair(ConsensusError.Corrupt damage) {
            repairs.ifPresent(repair -> repair.accept(damage));
            return repairs.map(done -> CompletableFuture.allOf());
        }

        @Override
        public Optional<RejoinHost> rejoinHost() {
            return Optional.empty();
        }
    }

    /** As {@link #await}, without blocking. The first step runs on the calling thread. */
    public static <T> CompletionStage<T> begin(Host<T> host, Environment environment) {
        ReplicaStart<T> start = new ReplicaStart<>(host, environment);
        start.step(start::open);
        return start.started;
    }

    // ---- the sequence ----

    private void open() {
        Opening opening = new Opening(rejoinHost.isPresent(), isRefused);
        T replica;
        try {
            replica = host.open(opening);
        } catch (RuntimeException e) {
            onFailure(opening, e);
            return;
        }
        opening.answersOfPeers()
                .ifPresentOrElse(answers -> askPeers(opening, replica, answers), () -> started.complete(replica));
    }

    private void onFailure(Opening opening, RuntimeException failure) {
        if (opening.isUnfinished() && rejoinHost.isPresent()) {
            rejoin(opening, this::open);
        } else if (errorOf(failure) instanceof ConsensusError.Corrupt damage && repairs++ < REPAIRS_MAX) {
            repair(opening, damage, failure);
        } else {
            rejoinOrThrow(opening, failure);
        }
    }

    private void repair(Opening opening, ConsensusError.Corrupt damage, RuntimeException failure) {
        CompletionStage<?> repaired;
        try {
            repaired = host.repair(damage).orElseThrow(() -> failure);
        } catch (RuntimeException e) {
            repaired = CompletableFuture.failedStage(e);
        }
        after(repaired, done -> open(), impossible -> rejoinOrThrow(opening, impossible));
    }

    private void askPeers(Opening opening, T replica, CompletionStage<Boolean> answers) {
        waiting = replica;
        CompletableFuture<Boolean> isLost = new CompletableFuture<>();
        answers.thenAccept(isLost::complete);
        parts.add(environment.lanes().get()).loopAfter(ANSWERS_TIMEOUT.toNanos(), () -> isLost.complete(false));
        after(
                isLost,
                lost -> {
                    waiting = null;
                    if (lost) {
                        host.close(replica);
                        rejoin(opening, this::open);
                    } else {
                        opening.keepRunning();
                        started.complete(replica);
                    }
                },
                ReplicaStart::rethrow);
    }

    private void rejoinOrThrow(Opening opening, RuntimeException failure) {
        ConsensusError error = errorOf(failure);
        boolean isLost = error instanceof ConsensusError.Amnesia || error instanceof ConsensusError.Corrupt;
        if (!isLost || rejoinHost.isEmpty()) {
            throw failure;
        }
        rejoin(opening, () -> rethrow(failure));
    }

    /** @param otherwise runs if the group does not take the replica back, and the folder is unchanged */
    private void rejoin(Opening opening, Runnable otherwise) {
        RejoinHost folder = rejoinHost.orElseThrow();
        rejoinHost = Optional.empty();
        Rejoin rejoin = parts.add(new Rejoin(
                folder,
                opening.loss(),
                environment.ids().get(),
                environment.lanes().get()));
        after(
                rejoin.start(),
                hasJoined -> {
                    isRefused = !hasJoined;
                    if (hasJoined || rejoin.hasCleared()) {
                        open();
                    } else {
                        otherwise.run();
                    }
                },
                ReplicaStart::rethrow);
    }

    // ---- steps ----

    /** Once a stage is complete, closes the parts of its step, and takes the next. */
    private <V> void after(CompletionStage<V> stage, Consumer<V> next, Consumer<RuntimeException> failed) {
        stage.whenCompleteAsync(
                (value, failure) -> step(() -> {
                    parts.close();
                    if (failure == null) {
                        next.accept(value);
                    } else {
                        failed.accept(unchecked(failure));
                    }
                }),
                environment.steps());
    }

    private void step(Runnable action) {
        try {
            action.run();
        } catch (RuntimeException | Error e) {
            fail(e);
        }
    }

    private void fail(Throwable failure) {
        try {
            OpenParts.closeAll(parts, () -> Optional.ofNullable(waiting).ifPresent(host::close));
        } catch (RuntimeException e) {
            failure.addSuppressed(e);
        }
        started.completeExceptionally(new CompletionException(failure));
    }

    /** What was thrown within a stage. */
    private static RuntimeException unchecked(Throwable failure) {
        Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
        if (cause instanceof Error error) {
            throw error;
        }
        return cause instanceof RuntimeException known ? known : new CompletionException(cause);
    }

    private static @Nullable ConsensusError errorOf(RuntimeException failure) {
        return failure instanceof ConsensusException known ? known.error() : null;
    }

    private static void rethrow(RuntimeException failure) {
        throw failure;
    }
}
