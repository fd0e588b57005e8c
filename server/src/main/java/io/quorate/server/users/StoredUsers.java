package io.quorate.server.users;

import com.google.protobuf.InvalidProtocolBufferException;
import io.quorate.admin.v1.UserTable;
import io.quorate.kv.state.VersionedStore;
import io.quorate.server.group.KvGroup;
import io.quorate.server.lifecycle.NodeService;
import io.quorate.server.peer.Features;
import io.quorate.server.peer.NodeInfoPart;
import io.quorate.server.peer.PeerDirectory;
import io.quorate.server.peer.v1.NodeInfo;
import io.quorate.server.record.RecordCalls;
import io.quorate.server.record.RecordFeed;
import io.quorate.server.record.StoredRecord;
import io.quorate.server.status.EngineReport;
import io.quorate.server.thread.Scheduler;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;

/**
 * This node's copy of the users in the replicated state. Thread-safe.
 *
 * <p>Invariant: the copy is never older than a command that a watch can see. It may be older than the cluster's state,
 * which a request reaches through the leader; {@link #isCurrent} says whether that is to be feared.
 */
public final class StoredUsers implements CurrentUsers, NodeService, NodeInfoPart {

    private static final long FIRST_READ_POLL_MILLIS = 100;
    private static final long NEVER = -1;

    private final RecordFeed feed;
    private final PeerDirectory peers;
    private final Scheduler scheduler;
    private final RecordCalls calls;
    private final SharedAttempt once;
    private final SharedAttempt withRetries;
    private final NewestUsers newest = new NewestUsers();

    /** The peers' highest revision before the last linearizable read began. */
    private final AtomicLong confirmedFor = new AtomicLong(NEVER);

    /** As {@link #confirmedFor}, for the last attempt that has ended, whether or not it failed. */
    private final AtomicLong triedFor = new AtomicLong(NEVER);

    /** In a further namespace, the users of {@code default}, which decide who operates it. */
    private final Optional<StoredUsers> ofDefault;

    /** A revision that this node knew before it started. */
    private volatile long beforeStart;

    private volatile Runnable listener = () -> {};

    public StoredUsers(KvGroup group, VersionedStore store, EngineReport report, UserScope scope) {
        this.ofDefault = scope.operators();
        this.feed = new RecordFeed(Features.USERS_PROGRAM, group, store, record -> adopt(tableOf(record)));
        this.peers = group.node().peers();
        this.scheduler = group.node().scheduler();
        this.calls = new RecordCalls(Features.USERS_PROGRAM, group, report::missingVoters);
        this.once = new SharedAttempt(() -> confirmBy(calls::readOnce));
        this.withRetries = new SharedAttempt(this::read);
    }

    @Override
    public void start() {
        feed.start();
        scheduler.after(0, this::confirmEarly);
        peers.onClock((peer, millis) -> followPeers());
    }

    @Override
    public void stop() {
        feed.stop();
    }

    /**
     * Runs after each report of a peer. So the open watches of a node that lags lose their rights long before it has
     * caught up, or has installed a snapshot.
     */
    private void followPeers() {
        if (confirmedFor.get() != NEVER && !isConfirmed()) {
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

    private CompletionStage<UserTable> confirmBy(Supplier<CompletionStage<StoredRecord>> read) {
        long ofPeers = peers.usersRevision();
        return read.get()
                .thenApply(StoredUsers::tableOf)
                .thenApply(table -> {
                    adopt(table);
                    if (confirmedFor.getAndAccumulate(ofPeers, Math::max) == NEVER) {
                        listener.run();
                    }
                    return table;
                })
                .thenCompose(table -> tryDefault().thenApply(tried -> table));
    }

    /** Tries once for each revision, since a further namespace must serve without that quorum. */
    private CompletionStage<Void> tryDefault() {
        return ofDefault
                .filter(users -> !users.hasTried())
                .map(StoredUsers::tryAndRemember)
                .orElseGet(() -> CompletableFuture.completedFuture(null));
    }

    private CompletionStage<Void> tryAndRemember() {
        long ofPeers = peers.usersRevision();
        return tryToConfirm().thenRun(() -> triedFor.accumulateAndGet(ofPeers, Math::max));
    }

    private boolean hasTried() {
        return isConfirmed() || triedFor.get() >= peers.usersRevision();
    }

    /** A table that cannot be read has no users, and admits nobody. */
    private static UserTable tableOf(StoredRecord record) {
        try {
            return UserTable.parseFrom(record.body()).toBuilder()
                    .setRevision(record.revision())
                    .build();
        } catch (InvalidProtocolBufferException e) {
            return UserTable.newBuilder()
                    .setRevision(record.revision())
                    .setLoginRequired(true)
                    .build();
        }
    }

    void adopt(UserTable table) {
        if (newest.offer(table)) {
            listener.run();
        }
    }

    public UserIndex index() {
        return newest.index();
    }

    long revision() {
        return index().table().getRevision();
    }

    /**
     * The copy that other namespaces rely on. It admits nobody while it is known to be outdated, and could not be
     * renewed.
     */
    UserIndex indexUnlessOutdated() {
        long ofPeers = peers.usersRevision();
        boolean lagsPeers = Math.max(confirmedFor.get(), revision()) < ofPeers && triedFor.get() >= ofPeers;
        return lagsPeers || (confirmedFor.get() == NEVER && revision() < beforeStart) ? UserIndex.CLOSED : index();
    }

    void remember(long revisionBeforeStart) {
        beforeStart = revisionBeforeStart;
    }

    /** Sets what runs when the copy or {@link #revisionToRemember} may have changed. It must not block. */
    void onChange(Runnable action) {
        listener = action;
    }

    /** A confirmed copy counts even if it is older, as it is after a restore. */
    long revisionToRemember() {
        return confirmedFor.get() == NEVER ? Math.max(beforeStart, revision()) : revision();
    }

    /** 0 in {@code default} itself. */
    long revisionOfDefault() {
        return ofDefault.isPresent() ? ofDefault.get().revision() : 0;
    }

    RecordCalls calls() {
        return calls;
    }

    CompletionStage<UserTable> read() {
        return confirmBy(calls::read);
    }

    @Override
    public boolean isCurrent() {
        return isConfirmed() && (ofDefault.isEmpty() || ofDefault.get().hasTried());
    }

    private boolean isConfirmed() {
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
