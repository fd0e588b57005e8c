package io.quorate.api;

import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/**
 * What the module {@code consensus-runtime} adds to a {@link Replica}: sessions, and the repair of
 * logs. Each engine of Quorate brings that module. Applications neither call nor implement this
 * interface, and it may change in any release.
 */
public interface ReplicaRuntime {

    /** Creates the sessions for the engine that will get this context. */
    Sessions sessions(EngineContext context, SubmitLimits limits);

    /**
     * The repair for a storage; empty if the parts do not support one, or it is turned off.
     *
     * @param factory the application's factory, if it has set one
     */
    Optional<LogRepair> repair(
            EngineProvider engine,
            Optional<EngineFactory> factory,
            StorageProvider storage,
            StorageContext context);

    /** Serves the requests of a replica that are retried. */
    interface Sessions extends AutoCloseable {

        /** The state machine for the engine: the application's, with the table of sessions. */
        StateMachine stateMachine();

        /** Starts to serve. Call it before the transport is started. */
        void start(ConsensusEngine engine);

        /** As {@link Replica#submit(String, Bytes)}; the key is null if there is none. */
        CompletionStage<Bytes> submit(@Nullable String key, Bytes command);

        /** As {@link Replica#propose}. */
        CompletionStage<ProposalResult> propose(Bytes command);

        /** As {@link ConsensusEngine#read}, but retries during an election. */
        CompletionStage<ReadResult> read(ReadMode mode);

        /** Proposes a command that the state machine does not see, if all members understand it. */
        CompletionStage<ProposalResult> proposeBlank();

        /** Refuses new commands, and completes when the submitted ones have completed. */
        CompletionStage<Void> drain();

        /** Fails all submitted commands and waiting reads, and all later ones. */
        void fail(ConsensusError error);

        /** The error of the first {@link #fail}. */
        Optional<ConsensusError> failure();

        @Override
        void close();
    }

    /** Finds and repairs damage in a replica's log and snapshots. */
    interface LogRepair {

        /** Opens the storage with the redundant files that a repair needs. */
        StorageProvider storage();

        /**
         * Repairs the closed storage. Blocks until peers have supplied the missing data.
         *
         * @param applied the last applied position of the state machine
         * @param transports creates a transport from the storage's incarnation and the first engine
         */
        void repair(
                ConsensusError.Corrupt damage,
                long applied,
                List<Member> members,
                BiFunction<UUID, String, Transport> transports);

        /** Scrubs the open storage and serves damaged peers, until the result is closed. */
        AutoCloseable scrub(ConsensusEngine engine, Transport transport, Sessions sessions);
    }
}
