package io.quorate.api;

import io.quorate.runtime.application.Callbacks;
import io.quorate.support.DigestInterval;
import io.quorate.support.Recipient;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.Flow;
import java.util.function.BiFunction;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import java.util.function.LongConsumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * What the module {@code consensus-runtime} adds to a {@link Replica}: its history, sessions,
 * operations, and the repair of logs. Each of Quorate's engines depends on that module. Internal.
 *
 * @hidden
 */
public interface ReplicaRuntime {

    /** Opens the storage and the transport of a replica, after any repair, and starts it. */
    Group startReplica(ReplicaPlan plan);

    /**
     * Creates the {@link Sessions} of a replica whose engine will be created with {@code context}.
     */
    Sessions sessions(EngineContext context, SubmitLimits limits);

    /**
     * The {@link LogRepair} for a storage; empty if the engine, the storage or {@code factory} does
     * not support repair, or repair is turned off.
     *
     * @param factory the application's custom engine factory, if it has set one
     */
    Optional<LogRepair> repair(
            EngineProvider engine,
            Optional<EngineFactory> factory,
            StorageProvider storage,
            StorageContext context);

    /**
     * Opens the storage and the transport of a node with many groups, after any repair, and starts
     * it.
     */
    Node startNode(NodePlan plan);

    /**
     * A provider whose transports also have the second port of a change.
     *
     * @param main the provider for the members' addresses at this step
     * @throws ConsensusException with {@link ConsensusError.Invalid} if the change is wrong
     */
    TransportProvider withSecondPort(
            TransportProvider main,
            Settings settings,
            TransportChange change,
            List<Member> members);

    /**
     * The configuration of a replica, after {@link ReplicaBuilder} has checked it. Internal.
     *
     * @param storageContext names the cluster, the node, the engine and the folder
     * @param transports creates the transport, given two values for its handshake: {@link
     *     Handshake#incarnation} and an engine name
     * @hidden
     */
    record ReplicaPlan(
            StorageContext storageContext,
            Membership members,
            FoundingRule founding,
            StateMachine stateMachine,
            EngineProvider engine,
            Settings engineSettings,
            Optional<EngineFactory> engineFactory,
            StorageProvider storage,
            TransportProvider transport,
            BiFunction<UUID, String, Transport> transports,
            EngineLimits engineLimits,
            SubmitLimits submitLimits,
            List<EngineListener> listeners,
            Duration digestInterval,
            Optional<Map<String, String>> backups) {

        /** This plan with another engine. */
        public ReplicaPlan withEngine(EngineProvider other, Settings settings) {
            return new ReplicaPlan(
                    new StorageContext(
                            storageContext.cluster(),
                            storageContext.node(),
                            other.name(),
                            storageContext.directory(),
                            storageContext.settings()),
                    members,
                    founding,
                    stateMachine,
                    other,
                    settings,
                    engineFactory,
                    storage,
                    transport,
                    transports,
                    engineLimits,
                    submitLimits,
                    listeners,
                    digestInterval,
                    backups);
        }

        /** The context for the engine, on the parts that were opened for it. */
        public EngineContext context(Storage opened, Transport connected, Membership initial) {
            return new EngineContext(
                    storageContext.cluster(),
                    0,
                    0,
                    storageContext.node(),
                    initial,
                    connected,
                    opened,
                    stateMachine,
                    engineLimits,
                    engineSettings,
                    UUID.randomUUID().getLeastSignificantBits());
        }
    }

    /**
     * The configuration of a node, after {@link ReplicaNodeBuilder} has checked it. Internal.
     *
     * @param nodes this node, and the peers that it always connects to
     * @param engineSettings this node's settings for each engine, without defaults
     * @param transports creates the transport, given two values for its handshake: {@link
     *     Handshake#incarnation} and an engine name
     * @hidden
     */
    record NodePlan(
            ClusterId cluster,
            Member self,
            List<Member> nodes,
            Path folder,
            Settings storageSettings,
            Map<String, Map<String, String>> engineSettings,
            BiFunction<UUID, String, Transport> transports,
            EngineLimits engineLimits,
            SubmitLimits submitLimits,
            NodeLimits nodeLimits,
            boolean balancesLeaders,
            Set<Integer> removedGroups,
            FoundingRule founding,
            Duration digestInterval,
            Optional<Map<String, String>> backups) {

        /** A plan with the default rule and interval of digests, and without backups. */
        public NodePlan(
                ClusterId cluster,
                Member self,
                List<Member> nodes,
                Path folder,
                Settings storageSettings,
                Map<String, Map<String, String>> engineSettings,
                BiFunction<UUID, String, Transport> transports,
                EngineLimits engineLimits,
                SubmitLimits submitLimits,
                NodeLimits nodeLimits,
                boolean balancesLeaders,
                Set<Integer> removedGroups) {
            this(
                    cluster,
                    self,
                    nodes,
                    folder,
                    storageSettings,
                    engineSettings,
                    transports,
                    engineLimits,
                    submitLimits,
                    nodeLimits,
                    balancesLeaders,
                    removedGroups,
                    FoundingRule.DEFAULT,
                    DigestInterval.MIN,
                    Optional.empty());
        }
    }

    /**
     * A transport that keeps its replica from bootstrapping a group too early. Internal.
     *
     * @hidden
     */
    interface Founder {

        /** As {@link Replica#found}. */
        void found();

        /** Whether the replica belongs to a group, so that {@link #found} changes nothing. */
        boolean isFounded();

        /** What a replica that belongs to no group is waiting for, once that has lasted a while. */
        Optional<Concern> whyNotFounded();
    }

    /**
     * A transport that delivers only the envelopes of peers with this node's history. Internal.
     *
     * @hidden
     */
    interface Gate extends Transport, Founder {

        /** The initial members to give to the engine: those of the bootstrap, if they are known. */
        Membership initialMembers();

        /**
         * Connects the gate to the node's engine. Call it before the gate is started.
         *
         * @param members returns the engine's present membership
         * @param failed is called if the node must stop: it has lost its data, or its disk fails
         */
        void guard(Supplier<Membership> members, Consumer<ConsensusError> failed);

        /**
         * Lets the gate ask whether the node has failed. Its peers then call no step of a {@link
         * TransportChange} safe.
         */
        default void watchFailure(BooleanSupplier hasFailed) {}

        @Override
        default boolean isFounded() {
            return status().id().isPresent();
        }

        @Override
        default Optional<Concern> whyNotFounded() {
            return isFounded() ? Optional.empty() : status().concerns().stream().findFirst();
        }

        /**
         * Whether the node has listened for calls, and no caller knows another storage of it. Only
         * then is a group that the node does not store one that it has never had.
         */
        default boolean isUnchallenged() {
            return true;
        }

        /** A node that has called this one, with the address that it has named. */
        default Optional<Member> caller(NodeId node) {
            return Optional.empty();
        }

        HistoryStatus status();

        /**
         * The ID in the {@link #status}, and then all that the history may have had at any node;
         * none while this node has no history.
         */
        default List<String> historyIds() {
            return status().id().stream().toList();
        }

        /** As {@link Replica#transportChange}. */
        default Optional<TransportChangeStatus> transportChange() {
            return Optional.empty();
        }

        /** The concern of a {@link #transportChange}, if there is one. */
        default List<Concern> changeConcerns() {
            return transportChange().map(TransportChangeStatus::concern).stream().toList();
        }
    }

    /**
     * The groups of a node. {@link ReplicaNode} documents the methods. Internal.
     *
     * @hidden
     */
    interface Node extends AutoCloseable {
        Group add(
                int group,
                List<Member> members,
                String engine,
                Map<String, String> settings,
                StateMachine state);

        Group open(int group, StateMachine state);

        /**
         * Starts to repair one damaged log or snapshot of a closed group from its peers, and
         * returns the future of that repair. Empty if nothing is damaged, or only the snapshot of a
         * group without peers.
         */
        Optional<CompletableFuture<Void>> repairSnapshot(int group);

        /**
         * Asks to join a group, and completes when this node is a member and stores the group. The
         * result is a position that was decided by then, up to which the replica must catch up.
         * Cancelling the result ends the attempt.
         */
        CompletableFuture<Long> requestJoin(int group, List<Member> members);

        /**
         * Asks the group's leader to change the members, and completes when it has done so.
         * Cancelling the result ends the attempt.
         */
        CompletableFuture<Void> requestChange(int group, MembershipChange change);

        /** Prepares {@link ReplicaNode#replace}. Only one replacement may be open at a time. */
        Replacement replace(ReplacementPlan plan);

        /**
         * Completes once this node's replica may be {@linkplain #remove removed}, since it is no
         * voter. Cancelling the result ends the attempt.
         */
        CompletableFuture<Void> requestRemoval(int group);

        /** Deletes a closed replica. */
        void remove(int group);

        /** As {@link #remove}, and lets {@link #add} use the number again. */
        void destroy(int group);

        SortedSet<Integer> groups();

        boolean hasHosted(int group);

        NodeStatus status();

        HistoryStatus history();

        Optional<TransportChangeStatus> transportChange();

        List<PeerLink> links();

        @Override
        void close();
    }

    /**
     * The arguments of {@link ReplicaNode#replace}. Internal.
     *
     * @param open begins to open a stored group
     * @hidden
     */
    record ReplacementPlan(
            NodeId lost,
            Set<Integer> groups,
            IntFunction<CompletableFuture<?>> open,
            IntFunction<Map<String, String>> settings,
            Duration timeout) {}

    /**
     * A running {@link ReplicaNode#replace}, for one thread. Internal.
     *
     * @hidden
     */
    interface Replacement extends AutoCloseable {

        /** Takes the steps that are due. It blocks for the disk. */
        ReplacementStatus poll();

        @Override
        void close();
    }

    /**
     * A running replica: one on its own, or an open group of a {@link Node}. Internal.
     *
     * @hidden
     */
    interface Group extends AutoCloseable {
        ConsensusEngine engine();

        Sessions sessions();

        /** The transport as the group sees it. */
        Transport transport();

        /** As {@link Replica#admin}. */
        default GroupAdmin admin() {
            throw NoSessions.MISSING.asException();
        }

        /**
         * Hands the group to an application, and returns where that one's code runs from now on.
         */
        default Callbacks startCallbacks() {
            return Callbacks.IN_PLACE;
        }

        /** As {@link Replica#concerns}. */
        default List<Concern> concerns() {
            return List.of();
        }

        /** As {@link Replica#timeSyncs}. */
        default void timeSyncs(LongConsumer listener) {}

        boolean isAsleep();

        /** Whether the replica has joined the group, and has yet to catch up. */
        boolean isJoining();

        /** Stops the replica. Its data stays. */
        @Override
        void close();
    }

    /**
     * Serves a replica's commands and reads, and retries them through elections. Internal.
     *
     * @hidden
     */
    interface Sessions extends AutoCloseable {

        /**
         * The state machine to give to the engine: the application's, extended by a table of
         * sessions.
         */
        StateMachine stateMachine();

        /**
         * Starts to serve commands and reads through {@code engine}. Call it before the transport
         * is started.
         */
        void start(ConsensusEngine engine);

        /** As {@link Replica#submit(String, Bytes)}; the key is null if there is none. */
        void submit(@Nullable String key, Bytes command, Recipient<Bytes> recipient);

        /** The same with a stage. */
        CompletionStage<Bytes> submit(@Nullable String key, Bytes command);

        /**
         * As {@link Replica#submitWithPosition(String, Bytes)}; the key is null if there is none.
         */
        default void submitWithPosition(
                @Nullable String key, Bytes command, Recipient<Positioned<Bytes>> recipient) {
            recipient.fail(NoSessions.MISSING.asException());
        }

        /** The same with a stage. */
        default CompletionStage<Positioned<Bytes>> submitWithPosition(
                @Nullable String key, Bytes command) {
            return Recipient.stageOf(recipient -> submitWithPosition(key, command, recipient));
        }

        default Positions positions() {
            throw NoSessions.MISSING.asException();
        }

        /**
         * Subscribes to {@link Replica#feed}.
         *
         * @param executor runs the subscriber's methods
         */
        default void subscribe(
                FeedPlace after,
                Flow.Subscriber<? super FeedEvent<Bytes, Bytes>> subscriber,
                Executor executor) {
            throw NoSessions.MISSING.asException();
        }

        /** The size above which every command is refused. */
        default int commandBytesMax() {
            return Integer.MAX_VALUE;
        }

        /** As {@link Replica#propose}. */
        CompletionStage<ProposalResult> propose(Bytes command);

        /**
         * As {@link ConsensusEngine#read}, but retries during an election.
         *
         * @param reader gets the result on any thread. It must neither block nor throw
         */
        void read(ReadMode mode, Consumer<ReadResult> reader);

        /** The same with a stage. */
        CompletionStage<ReadResult> read(ReadMode mode);

        /**
         * Proposes a no-op command, which the state machine does not see. It may be refused if a
         * member is not known to support such commands.
         */
        CompletionStage<ProposalResult> proposeBlank();

        /** Refuses new commands, and completes when the submitted ones have completed. */
        CompletionStage<Void> drain();

        /** Fails all submitted commands and waiting reads, and all later ones. */
        void fail(ConsensusError error);

        /** The error of the first {@link #fail}. */
        Optional<ConsensusError> failure();

        /** As {@link Replica#versions}. */
        default MemberVersions versions() {
            throw NoSessions.MISSING.asException();
        }

        /** See {@link Replica#writeProblem}. */
        default Optional<String> writeProblem() {
            return Optional.empty();
        }

        @Override
        void close();
    }

    /**
     * The positions of a replica's state. Internal.
     *
     * @hidden
     */
    interface Positions {
        /** Completes when {@link Replica#readAt} may run its query, or with its refusal. */
        CompletionStage<ReadResult> await(Position position);

        /** The position with this index. Call it only after {@link #await} has succeeded once. */
        Position at(long index);

        /**
         * Runs a query between two batches of commands, after {@link #await} has succeeded once.
         *
         * @param executor as for {@link StateLock#query}
         */
        <T extends @Nullable Object> CompletionStage<Positioned<T>> query(
                Supplier<T> query, Executor executor);
    }

    /**
     * Finds and repairs damage in a replica's log and snapshots. Internal.
     *
     * @hidden
     */
    interface LogRepair {

        /** A provider that opens the storage with the redundant files that a repair needs. */
        StorageProvider storage();

        /**
         * Repairs the closed storage. Blocks until peers have supplied the missing data.
         *
         * @param applied the last applied position of the state machine
         * @param transports creates a transport from the value for {@link Handshake#incarnation}
         *     and the name of the engine that the group began with
         */
        void repair(
                ConsensusError.Corrupt damage,
                long applied,
                List<Member> members,
                BiFunction<UUID, String, Transport> transports);

        /**
         * Scans the open storage for damage, and supplies repair data to peers whose storage is
         * damaged, until the result is closed.
         */
        AutoCloseable scrub(ConsensusEngine engine, Transport transport, Sessions sessions);
    }
}
