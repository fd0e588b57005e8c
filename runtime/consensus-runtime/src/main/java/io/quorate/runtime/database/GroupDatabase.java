package io.quorate.runtime.database;

import io.quorate.api.Bytes;
import io.quorate.api.CanonicalState;
import io.quorate.api.Concern;
import io.quorate.api.ConsensusEngine;
import io.quorate.api.ConsensusError;
import io.quorate.api.ConsensusException;
import io.quorate.api.Decision;
import io.quorate.api.EngineContext;
import io.quorate.api.StateMachine;
import io.quorate.api.StateSnapshot;
import io.quorate.api.TransactionalStateMachine;
import io.quorate.runtime.application.ApplicationCode;
import io.quorate.runtime.host.apply.InitialData;
import io.quorate.runtime.peer.PeerCalls;
import io.quorate.runtime.platform.Lanes;
import io.quorate.runtime.session.DatabaseOwner;
import io.quorate.runtime.session.ReplicaSessions;
import io.quorate.runtime.support.FolderConcern;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The part of a group that makes sure of an application's state on disk: that it is this group's, and that all replicas
 * began with the same data. Internal.
 *
 * @hidden
 */
public final class GroupDatabase {

    private static final Logger LOG = LoggerFactory.getLogger(GroupDatabase.class);

    private final ApplicationCode code = ApplicationCode.ofStartingThread();
    private final EngineContext context;
    private final Lanes lanes;
    private final OriginCalls calls;
    private final DatabaseRecord record;
    private final Ownership ownership;
    private final Optional<FolderConcern> exposure;

    /** Whether the state's own code sees the mark, which a store keeps to itself. */
    private final boolean isMarkVisible;

    private final CompletableFuture<ConsensusEngine> started = new CompletableFuture<>();
    private volatile @Nullable FounderCheck founders;
    private volatile boolean isAtStart;

    /**
     * @param context with a {@link io.quorate.api.DurableStateMachine}
     * @param history the ID of the group's history; empty while it has none
     */
    public GroupDatabase(EngineContext context, Lanes lanes, PeerCalls calls, Supplier<Optional<String>> history) {
        String incarnation = context.storage().incarnation().toString();
        this.context = context;
        this.lanes = lanes;
        this.calls = new OriginCalls(calls);
        this.record = DatabaseRecord.in(context.storage(), context.group());
        this.ownership = new Ownership(
                context.self(),
                record,
                () -> new GroupMark(
                        context.cluster().toString(),
                        context.group(),
                        history.get().orElse(incarnation)));
        this.exposure = context.stateMachine() instanceof TransactionalStateMachine<?, ?, ?> stored
                ? code.get(stored::storeLocation).map(path -> FolderConcern.ofDatabase(context.self(), path))
                : Optional.empty();
        this.isMarkVisible = !(context.stateMachine() instanceof TransactionalStateMachine);
        this.isAtStart = code.get(context.stateMachine()::lastApplied) == 0;
    }

    /** For the group's sessions. */
    public DatabaseOwner owner() {
        return ownership;
    }

    /** The mark that a digest of the state may include; empty bytes for none. */
    public Bytes visibleMark() {
        return isMarkVisible ? ownership.stored() : Bytes.EMPTY;
    }

    /**
     * Reads the data of a founder. Call it before the engine starts.
     *
     * @param stop stops the replica
     */
    public void prepare(ReplicaSessions sessions, Consumer<ConsensusError> stop) {
        if (context.stateMachine() instanceof TransactionalStateMachine<?, ?, ?> stored) {
            stored.whenStoreIsDamaged(stop);
        }
        boolean isCompared = isAtStart && context.stateMachine() instanceof CanonicalState;
        FounderCheck check = new FounderCheck(
                new FounderCheck.Founder(
                        context.self(),
                        () -> started.join().status().membership().voters(),
                        isCompared ? readOrigin() : Optional.empty(),
                        () -> isAtStart),
                record,
                calls,
                lanes,
                new FounderCheck.Host() {
                    @Override
                    public void refuseRequests(Optional<ConsensusError> why) {
                        why.ifPresentOrElse(sessions::suspend, sessions::resume);
                    }

                    @Override
                    public void stop(ConsensusError why) {
                        stop.accept(why);
                    }
                });
        founders = check;
        calls.serve(check::answer);
    }

    private Optional<Origin> readOrigin() {
        try {
            return Optional.of(code.getIo(() -> Origin.of(context.stateMachine())));
        } catch (IOException | RuntimeException e) {
            if (!isMarkVisible) {
                throw new ConsensusException(new ConsensusError.StorageFailed("the database cannot be read: " + e), e);
            }
            LOG.warn("writeCanonical has failed, so the initial members' data are not compared", e);
            return Optional.empty();
        }
    }

    /** Call it once the sessions and the calls have started. */
    public void start(ConsensusEngine engine) {
        started.complete(engine);
    }

    /** Never blocks. */
    public List<Concern> concerns() {
        FounderCheck check = founders;
        List<Concern> concerns = new ArrayList<>(check == null ? List.of() : check.concerns());
        exposure.ifPresent(found -> concerns.addAll(found.concerns()));
        return concerns;
    }

    /** The state machine for the engine, which tells it of the {@link InitialData}. */
    public StateMachine wrap(StateMachine state) {
        return new WithInitialData(state);
    }

    private final class WithInitialData implements StateMachine, InitialData.Source, InitialData {

        private final StateMachine state;

        WithInitialData(StateMachine state) {
            this.state = state;
        }

        @Override
        public Optional<InitialData> initialData() {
            return Optional.of(this);
        }

        @Override
        public CompletionStage<Void> confirm() {
            return started.thenCompose(_ -> Objects.requireNonNull(founders).confirm());
        }

        @Override
        public long lastApplied() {
            return state.lastApplied();
        }

        @Override
        public List<Bytes> apply(List<Decision> decisions) {
            isAtStart = false;
            return state.apply(decisions);
        }

        @Override
        public void skipTo(long position) {
            isAtStart = false;
            state.skipTo(position);
        }

        @Override
        public StateSnapshot prepareSnapshot() {
            return state.prepareSnapshot();
        }

        @Override
        public void restore(long position, InputStream in) throws IOException {
            isAtStart = false;
            state.restore(position, in);
        }

        @Override
        public void close() {
            state.close();
        }
    }
}
