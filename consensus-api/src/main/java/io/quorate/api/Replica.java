package io.quorate.api;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Flow;
import java.util.function.LongConsumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A replica of an application's own state machine, with its storage, its transport and its engine, which are chosen by
 * name.
 *
 * <pre>{@code
 * List<Member> members = Member.voters("host1:7100", "host2:7100", "host3:7100");
 * try (Replica replica =
 *         Replica.builder(NodeId.of(1), members, Path.of("/var/lib/counter"), counter)
 *                 .engine("raft")
 *                 .transport("grpc", Map.of("insecure", "true")) // no TLS: trusted networks only
 *                 .start()) {
 *     Bytes result = replica.submit(Bytes.utf8("add 1")).toCompletableFuture().join();
 * }
 * }</pre>
 *
 * <p>Every method can be called by any thread. Stages complete on callback threads, which do no work of consensus or of
 * the network. Functions that are chained to them may block, and may wait for calls that they make. The caller keeps
 * ownership of the state machine: {@link #close} stops using it, but does not close it.
 */
public abstract class Replica implements AutoCloseable {

    /** For the module {@code consensus-runtime}, which has the one subclass. */
    protected Replica() {}

    /**
     * Creates a builder for a replica.
     *
     * @param self this replica's ID
     * @param members all replicas, including this one. The list bootstraps the group, and must be the same on each;
     *     later, only {@link #admin} changes the members
     * @param folder the directory for its log, which nothing else may use; created if it is missing
     * @param stateMachine the state to replicate
     */
    public static ReplicaBuilder builder(NodeId self, List<Member> members, Path folder, StateMachine stateMachine) {
        return ReplicaRuntime.find().replica(self, members, folder, stateMachine);
    }

    /**
     * Applies {@code command} exactly once, whichever replica leads. This replica forwards the command to the leader,
     * and retries through elections and changes of engine until {@link SubmitLimits#timeout}.
     *
     * <p>The commands that one thread submits to this replica are applied in that order. One that fails does not stop
     * the later ones: it takes effect before them, or never.
     *
     * <p>If commands keep arriving faster than they are applied, the excess fails with
     * {@link ConsensusError.Overloaded}.
     *
     * <p>A state that survives a restart must be a {@link TransactionalStateMachine} or another
     * {@link DurableStateMachine}. This replica's own state may lag behind the result; {@link #read} waits for it. For
     * a {@link TypedStateMachine}, use {@link #typed}.
     *
     * <p>Cancelling the stage's {@link CompletionStage#toCompletableFuture future}, or completing it as
     * {@code orTimeout} does, ends the retries. The command then takes effect only if a leader has already accepted it,
     * or it is on its way to one.
     *
     * @return completes with the state machine's result, or with a {@link ConsensusException}. After
     *     {@link ConsensusError.Timeout} or {@link ConsensusError.LeadershipLost}, the command takes effect once or
     *     never; after any other error, never
     */
    public abstract CompletionStage<Bytes> submit(Bytes command);

    /**
     * As {@link #submit(Bytes)}, for a caller who may repeat the call, at any replica. Within
     * {@link SubmitLimits#keyLifetime}, a call with the same key and command gets the first call's result, and the
     * command is not applied again. The same key with other bytes fails with {@link ConsensusError.Invalid}.
     *
     * @param key an idempotency key of 1 to {@link SubmitLimits#KEY_BYTES_MAX} bytes, such as a UUID
     */
    public abstract CompletionStage<Bytes> submit(String key, Bytes command);

    /**
     * As {@link #submit(Bytes)}, and also returns the command's position, for {@link #readAt} at any replica. It
     * completes only once this replica has applied the command too, so at a follower later than {@code submit}, by as
     * much as that follower lags.
     */
    public abstract CompletionStage<Positioned<Bytes>> submitWithPosition(Bytes command);

    /**
     * As {@link #submitWithPosition(Bytes)}, with an {@linkplain #submit(String, Bytes) idempotency key}. A repeated
     * call gets the first one's result, and a later position.
     */
    public abstract CompletionStage<Positioned<Bytes>> submitWithPosition(String key, Bytes command);

    /**
     * A view of this replica that submits commands of the state machine's own type.
     *
     * @throws IllegalArgumentException if this replica was built with another state machine
     */
    public abstract <C, R> TypedReplica<C, R> typed(TypedStateMachine<C, R> state);

    /** As {@link #typed(TypedStateMachine)}, also for a {@link TransactionalStateMachine}. */
    public abstract <C, R> TypedReplica<C, R> typed(AbstractTypedStateMachine<C, R> state);

    /**
     * Proposes {@code command}, to be decided and applied. Most engines accept proposals only on the leader; other
     * replicas refuse them with {@link ConsensusError.NotLeader}, which names the leader.
     *
     * @return completes with one of the three outcomes, never exceptionally; see {@link ConsensusEngine#propose}
     */
    public abstract CompletionStage<ProposalResult> propose(Bytes command);

    /**
     * Reads the state machine once it contains every write acknowledged before this call. Any replica can serve this,
     * if the engine supports reads on followers. During an election, the read waits up to {@link SubmitLimits#timeout}.
     *
     * @param query reads the state machine, on a callback thread. The query of a {@link TypedStateMachine} may also run
     *     on its apply thread; commands and other queries wait for it, so if it waits for a call of this replica, it
     *     fails with an {@link IllegalStateException}
     * @return completes with the query's result or exception, or with a {@link ConsensusException} if the replica
     *     cannot serve the read now; a retry may succeed
     */
    public abstract <T extends @Nullable Object> CompletionStage<T> read(Supplier<T> query);

    /** Reads the state machine as {@link #read(Supplier)} does, with the freshness of {@code mode}. */
    public abstract <T extends @Nullable Object> CompletionStage<T> read(ReadMode mode, Supplier<T> query);

    /**
     * As {@link #read(Supplier)}, and also returns the position of exactly the state that the query saw. The
     * {@link #feed} after that position has all that the state lacks.
     *
     * <p>This replica applies no command while the query runs, and the query may run on its apply thread; so it should
     * be short, and must not wait for a call of this replica. A {@link TransactionalStateMachine} on one of Quorate's
     * stores is the exception: commands go on, and all that the query reads is of one transaction.
     */
    public abstract <T extends @Nullable Object> CompletionStage<Positioned<T>> readWithPosition(Supplier<T> query);

    /** As {@link #readWithPosition(Supplier)}, with the freshness of {@code mode}. */
    public abstract <T extends @Nullable Object> CompletionStage<Positioned<T>> readWithPosition(
            ReadMode mode, Supplier<T> query);

    /**
     * As {@link #readWithPosition(Supplier)}, once this replica has applied {@code position}. It sends no message, and
     * works without a leader. The state may lack later writes of others. Pass the latest position of your commands and
     * reads, and you never see an older state than before.
     *
     * @return fails with {@link ConsensusError.Mismatch} if the position is of another group, or from before a restore;
     *     with {@link ConsensusError.Timeout} if this replica does not reach it within {@link SubmitLimits#timeout};
     *     and with {@link ConsensusError.Overloaded} if {@link EngineLimits#pendingReadsMax} such reads wait already
     */
    public abstract <T extends @Nullable Object> CompletionStage<Positioned<T>> readAt(
            Position position, Supplier<T> query);

    /**
     * The commands and timers that take effect after a place, in order and each once, as this replica applies them.
     * Repeated commands are left out, and so are those that a typed state machine rejects. The state machine must be a
     * {@link FeedSource}.
     *
     * <p>Each subscriber begins at that place, and waits if this replica has not reached it. Its methods run on a
     * callback thread, and may block; a slow one holds up nobody. The feed never completes, and never skips an event.
     * It ends with a {@link PlaceGoneException} if this replica cannot get the next event, and with a
     * {@link ConsensusException} if the replica stops or is removed, or refuses the place as {@link #readAt} does. A
     * subscriber that throws is cancelled, and gets no further signal. A state on disk refuses {@link FeedPlace#START}.
     */
    public abstract Flow.Publisher<FeedEvent<Bytes, Bytes>> feed(FeedPlace after);

    /**
     * Waits until this replica knows a leader.
     *
     * @return the leader
     * @throws ConsensusException with {@link ConsensusError.Timeout} if it learns of none within the timeout, or with
     *     the reason why this replica has stopped
     */
    public abstract NodeId awaitLeader(Duration timeout) throws InterruptedException;

    /**
     * The history that this replica belongs to, and what keeps it apart from its peers. For a group of a
     * {@link ReplicaNode}, ask {@linkplain ReplicaNode#history the node} instead.
     */
    public abstract HistoryStatus history();

    /**
     * The engine that the builder or the config has named for a new group. If {@link #engine} runs another, name that
     * one there, or {@linkplain GroupAdmin#changeEngine change the engine}. A group of a {@link ReplicaNode} names the
     * engine that runs.
     */
    public abstract String configuredEngine();

    /** The transport, and whether it uses TLS. Never blocks. */
    public abstract TransportStatus transport();

    /**
     * How far the change of the transport is; empty unless this replica was started with
     * {@linkplain ReplicaBuilder#transportChange one}. For a group of a {@link ReplicaNode}, ask
     * {@linkplain ReplicaNode#transportChange the node} instead. Never blocks.
     */
    public abstract Optional<TransportChangeStatus> transportChange();

    /**
     * Lets this replica bootstrap a new, empty group as soon as a majority of the voters is up, whatever its
     * {@link FoundingRule}. The permission ends when this replica closes, and does nothing if it or a peer that it
     * hears has a history. In a group of a {@link ReplicaNode}, it also begins beside a voter that still stores an
     * earlier group with the same number.
     *
     * <p>It states that the group is new. If the missing voters have data, the group begins again without it, so this
     * is a call for the moment that creates a group, and not for every start.
     */
    public abstract void found();

    /**
     * Why this replica has stopped by itself: an error of its engine, or damage in its files. Only a restart recovers
     * from such a failure.
     */
    public abstract Optional<ConsensusError> failure();

    /**
     * Waits until this replica is closed. Its threads keep no JVM alive, so a {@code main} method ends with this call.
     *
     * @throws ConsensusException with its {@link #failure}, if it stops by itself; it must still be closed
     */
    public abstract void awaitStop() throws InterruptedException;

    /**
     * Why commands would fail at this replica even while a linearizable {@link #read} succeeds; empty if it knows no
     * reason. A health check asks for both. What stops only {@link #submit} counts once that has been called. Never
     * blocks.
     */
    public abstract Optional<String> writeProblem();

    /** The status of the links to all peers. */
    public abstract List<PeerLink> links();

    /**
     * As {@link Storage#timeSyncs}, for a replica with a storage of its own. Internal.
     *
     * @hidden
     */
    public abstract void timeSyncs(LongConsumer listener);

    /** The operations on this replica's group: its members, its leader, its engine and more. */
    public abstract GroupAdmin admin();

    /** The lasting problems that this replica knows of, and that need a person. Never blocks. */
    public abstract List<Concern> concerns();

    /** The versions of the members' state machines, as far as this replica has applied the log. Never blocks. */
    public abstract MemberVersions versions();

    /**
     * The engine, for its status and its events. Listeners run on callback threads, but the stages of its methods
     * complete on its own.
     */
    public abstract ConsensusEngine engine();

    /**
     * Transfers leadership if this replica leads, gives submitted commands a moment to complete, and closes the engine,
     * the transport and the storage, in this order. A replica of a {@link ReplicaNode} closes only its engine. Does
     * nothing the second time.
     *
     * <p>If a part throws, the others are still closed, and this then throws the first failure. Afterwards no thread of
     * this replica is left, unless the application's code still runs on it.
     */
    @Override
    public abstract void close();
}
