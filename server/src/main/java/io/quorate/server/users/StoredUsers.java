package io.quorate.server.users;

import io.quorate.admin.v1.UserTable;
import io.quorate.api.Bytes;
import io.quorate.kv.KvLimits;
import io.quorate.kv.ProgramCall;
import io.quorate.kv.program.EarlyListener;
import io.quorate.kv.state.VersionedStore;
import io.quorate.server.group.KvGroup;
import io.quorate.server.lifecycle.NodeService;
import io.quorate.server.peer.NodeInfoPart;
import io.quorate.server.peer.PeerDirectory;
import io.quorate.server.peer.v1.NodeInfo;
import io.quorate.server.status.EngineReport;
import io.quorate.server.thread.Scheduler;
import jakarta.inject.Singleton;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;

/**
 * This node's copy of the users in the replicated state. Thread-safe.
 *
 * <p>Invariant: the copy is never older than a command that a watch can see. It may be older than
 * the cluster's state, which a request reaches through the leader; {@link #isCurrent} says whether
 * that is to be feared.
 */
@Singleton
public final class StoredUsers implements CurrentUsers, NodeService, NodeInfoPart {

    private static final long FIRST_READ_POLL_MILLIS = 100;
    private static final long NEVER = -1;

    private final VersionedStore store;
    private final KvLimits limits;
    private final PeerDirectory peers;
    private final Scheduler scheduler;
    private final UserCalls calls;
    private final SharedAttempt once;
    private final SharedAttempt withRetries;
    private final AtomicReference<UserIndex> index = new AtomicReference<>(UserIndex.EMPTY);

    /** The peers' highest revision before the last linearizable read began. */
    private final AtomicLong confirmedFor = new AtomicLong(NEVER);

    private Runnable stopListening = () -> {};

    StoredUsers(KvGroup group, VersionedStore store, EngineReport report) {
        this.store = store;
        this.limits = group.node().config().kvLimits();
        this.peers = group.node().peers();
        this.scheduler = group.node().scheduler();
        this.calls = new UserCalls(group, report::missingVoters);
        this.once = new SharedAttempt(() -> confirmBy(calls::readOnce));
        this.withRetries = new SharedAttempt(this::read);
    }

    @Override
    public void start() {
        stopListening = store.programs().listen(UsersProgram.NAME, new Changes());
        loadApplied();
        scheduler.after(0, this::confirmEarly);
        peers.onClock((peer, millis) -> followPeers());
    }

    @Override
    public void stop() {
        stopListening.run();
    }

    private final class Changes implements EarlyListener {

        @Override
        public void onEvents(long version, List<Bytes> events) {
            events.forEach(record -> adopt(UserRecords.table(record.asByteBuffer())));
        }

        @Override
        public void onGap(long version) {
            loadApplied();
        }
    }

    private void loadApplied() {
        if (store.programs().used().containsKey(UsersProgram.NAME)) {
            ProgramCall read = new ProgramCall(UsersProgram.NAME, List.of());
            Bytes record = store.programs().query(read, limits, scheduler.wallMillis());
            adopt(UserRecords.table(record.asByteBuffer()));
        }
    }

    /**
     * Runs after each report of a peer. So the open watches of a node that lags lose their rights
     * long before it has caught up, or has installed a snapshot.
     */
    private void followPeers() {
        if (confirmedFor.get() != NEVER && !isCurrent()) {
            tryToConfirm();
        }
    }

    /** Spares the first request the wait. */
    private void confirmEarly() {
        if (confirmedFor.get() != NEVER) {
            return;
        }
        Runnable again = () -> scheduler.after(FIRST_READ_POLL_MILLIS, this::confirmEarly);
        if (calls.knowsLeader()) {
            confirmBy(calls::readHere).whenComplete((table, failure) -> again.run());
        } else {
            again.run();
        }
    }

    private CompletionStage<UserTable> confirmBy(Supplier<CompletionStage<UserTable>> read) {
        long ofPeers = peers.usersRevision();
        return read.get()
                .thenApply(
                        table -> {
                            adopt(table);
                            confirmedFor.accumulateAndGet(ofPeers, Math::max);
                            return table;
                        });
    }

    void adopt(UserTable table) {
        if (table.getRevision() > revision()) {
            index.accumulateAndGet(
                    new UserIndex(table),
                    (old, next) -> table.getRevision() > old.table().getRevision() ? next : old);
        }
    }

    public UserIndex index() {
        return Objects.requireNonNull(index.get());
    }

    long revision() {
        return index().table().getRevision();
    }

    UserCalls calls() {
        return calls;
    }

    CompletionStage<UserTable> read() {
        return confirmBy(calls::read);
    }

    @Override
    public boolean isCurrent() {
        long confirmed = confirmedFor.get();
        return confirmed != NEVER && Math.max(confirmed, revision()) >= peers.usersRevision();
    }

    @Override
    public CompletionStage<Void> confirmOnce() {
        return once.join();
    }

    @Override
    public CompletionStage<Void> tryToConfirm() {
        return calls.knowsLeader()
                ? once.join().exceptionally(failure -> null)
                : CompletableFuture.completedFuture(null);
    }

    CompletionStage<Void> confirmWithRetries() {
        return withRetries.join();
    }

    @Override
    public void addTo(NodeInfo.Builder info) {
        info.setUsersRevision(revision());
    }
}
