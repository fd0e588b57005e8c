package io.quorate.api;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * A replica of an application's own state machine, with its storage, its transport and its engine,
 * which are chosen by name.
 *
 * <pre>{@code
 * List<Member> members = Member.voters("host1:7100", "host2:7100", "host3:7100");
 * try (Replica replica =
 *         Replica.builder(NodeId.of(1), members, Path.of("data"), counter)
 *                 .engine("raft")
 *                 .transport("grpc")
 *                 .start()) {
 *     replica.awaitLeader(Duration.ofSeconds(30));
 *     replica.propose(Bytes.utf8("add 1"));
 * }
 * }</pre>
 *
 * <p>Every method can be called by any thread. The caller keeps ownership of the state machine:
 * {@link #close} stops using it, but does not close it.
 */
public final class Replica implements AutoCloseable {

    private static final int HAND_OVER_SECONDS_MAX = 3;
    private static final long POLL_MILLIS = 5;

    private final ConsensusEngine engine;
    private final OpenParts parts;

    Replica(ConsensusEngine engine, OpenParts parts) {
        this.engine = engine;
        this.parts = parts;
    }

    /**
     * Creates a builder for a replica.
     *
     * @param self this replica's ID
     * @param members all replicas, including this one; the list must be the same on each
     * @param folder the directory for its log, which nothing else may use; created if it is missing
     * @param stateMachine the state to replicate
     */
    public static ReplicaBuilder builder(
            NodeId self, List<Member> members, Path folder, StateMachine stateMachine) {
        return new ReplicaBuilder(self, members, folder, stateMachine);
    }

    /**
     * Proposes {@code command}, to be decided and applied. Most engines accept proposals only on
     * the leader; other replicas refuse them with {@link ConsensusError.NotLeader}, which names the
     * leader.
     *
     * @return completes with one of the three outcomes, never exceptionally; see {@link
     *     ConsensusEngine#propose}
     */
    public CompletionStage<ProposalResult> propose(Bytes command) {
        return engine.propose(command);
    }

    /**
     * Reads the state machine once it contains every write acknowledged before this call. Any
     * replica can serve this, if the engine supports reads on followers.
     *
     * @param query reads the state machine, on a thread of the engine; it must not block
     * @return completes with the query's result, or with a {@link ConsensusException} if the
     *     replica cannot serve the read now; a retry may succeed
     */
    public <T> CompletionStage<T> read(Supplier<T> query) {
        return read(ReadMode.LINEARIZABLE, query);
    }

    /**
     * Reads the state machine as {@link #read(Supplier)} does, with the freshness of {@code mode}.
     */
    public <T> CompletionStage<T> read(ReadMode mode, Supplier<T> query) {
        return engine.read(mode).thenCompose(readiness -> runQuery(readiness, query));
    }

    private <T> CompletionStage<T> runQuery(ReadResult readiness, Supplier<T> query) {
        if (readiness instanceof ReadResult.Refused refused) {
            return CompletableFuture.failedStage(refused.error().asException());
        }
        T result = query.get();
        // If the lease expired during the query, repeat it as a linearizable read.
        return ((ReadResult.Ready) readiness).stillValid().getAsBoolean()
                ? CompletableFuture.completedStage(result)
                : read(query);
    }

    /**
     * Waits until this replica knows a leader.
     *
     * @return the leader
     * @throws ConsensusException with {@link ConsensusError.Timeout} if it learns of none within
     *     the timeout, or with the reason why this replica has stopped
     */
    public NodeId awaitLeader(Duration timeout) throws InterruptedException {
        long start = System.nanoTime();
        while (true) {
            EngineStatus status = engine.status();
            if (status.leader().isPresent()) {
                return status.leader().get();
            }
            Optional<ConsensusError> failure = status.failure();
            if (failure.isPresent()) {
                throw failure.get().asException();
            }
            if (System.nanoTime() - start > timeout.toNanos()) {
                throw new ConsensusException(
                        new ConsensusError.Timeout(timeout),
                        new IllegalStateException(engine.explain()));
            }
            Thread.sleep(POLL_MILLIS);
        }
    }

    /** The engine, for status, events, membership changes and snapshots. */
    public ConsensusEngine engine() {
        return engine;
    }

    /**
     * Transfers leadership if this replica leads, and closes the engine, the transport and the
     * storage, in this order. Does nothing the second time.
     */
    @Override
    public void close() {
        if (parts.areOpen()) {
            engine.handOver()
                    .handle((done, failure) -> done)
                    .toCompletableFuture()
                    .completeOnTimeout(false, HAND_OVER_SECONDS_MAX, TimeUnit.SECONDS)
                    .join();
        }
        parts.close();
    }
}
