package io.quorate.runtime.feed;

import io.quorate.api.AbstractTypedStateMachine;
import io.quorate.api.Bytes;
import io.quorate.api.ConsensusError;
import io.quorate.api.Decision;
import io.quorate.api.EncodedResult;
import io.quorate.api.FeedEvent;
import io.quorate.api.FeedPlace;
import io.quorate.api.FeedSource;
import io.quorate.api.FeedStatus;
import io.quorate.api.NodeId;
import io.quorate.api.ReadResult;
import io.quorate.api.StateMachine;
import io.quorate.runtime.feed.SegmentReader.Cursor;
import io.quorate.runtime.feed.SegmentReader.Page;
import io.quorate.runtime.platform.Lanes;
import io.quorate.runtime.position.ReplicaPositions;
import io.quorate.runtime.support.Attempt;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArraySet;
import java.util.concurrent.Executor;
import java.util.concurrent.Flow;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The feed of one replica. The apply thread records the events of a batch, and they reach the readers once queries can
 * see that batch. It never waits for a reader. Any thread may subscribe.
 *
 * <p>The ring has the latest events. With a {@link FeedArchive}, all of them also go to the disk.
 */
public final class Feed implements ReplicaPositions.Listener {
    private static final Logger LOG = LoggerFactory.getLogger(Feed.class);

    private static final ConsensusError NO_FEED =
            new ConsensusError.Invalid("this replica keeps no feed; let its state machine implement FeedSource");

    private final boolean isKept;

    /** Whether results say if a command was rejected. */
    private final boolean isTyped;

    private final FeedRing ring;
    private final Set<FeedSubscription> subscriptions = new CopyOnWriteArraySet<>();

    /** Wakes the readers, so that their number costs the apply thread nothing. */
    private volatile Executor waker = Runnable::run;

    /** Null before the start. */
    private volatile @Nullable ReaderPace pace;

    private final AtomicBoolean isWakeQueued = new AtomicBoolean();
    private volatile boolean mayHaveInitialData;
    private volatile boolean sharesHeap;

    /** The events of the batch that is being applied. Apply thread only. */
    private final List<Entry> batch = new ArrayList<>();

    /** The timers at the index of the last event. Apply thread only. */
    private int timers;

    /** How many events of the batch the archive has, and the index up to which it has all. Apply thread only. */
    private int archivedCount;

    private long archivedIndex;

    private final long diskBytesMax;
    private final long ageMillisMax;

    /** Null for a feed in the heap alone. Set at most once, like {@link #exchange}. */
    private volatile @Nullable FeedArchive archive;

    /** Null until a feed on disk knows its peers. */
    private volatile @Nullable FeedExchange exchange;

    /**
     * A feed in the heap alone.
     *
     * @param bytesMax 0 for a feed that records nothing
     */
    public Feed(long bytesMax, boolean isTyped) {
        this(bytesMax, 0, 0, isTyped);
    }

    Feed(long bytesMax, long diskBytesMax, long ageMillisMax, boolean isTyped) {
        this.diskBytesMax = diskBytesMax;
        this.ageMillisMax = ageMillisMax;
        this.isKept = bytesMax > 0;
        this.isTyped = isTyped;
        this.ring = new FeedRing(bytesMax);
    }

    /** The feed that a state machine asks for. */
    public static Feed of(StateMachine state) {
        if (!(state instanceof FeedSource source)) {
            return new Feed(0, false);
        }
        Duration age = source.feedAgeMax();
        if (!age.isPositive()) {
            throw new ConsensusError.Invalid("feedAgeMax() must be more than 0, not " + age).asException();
        }
        return new Feed(
                notNegative("feedBytesMax()", source.feedBytesMax()),
                notNegative("feedDiskBytesMax()", source.feedDiskBytesMax()),
                TimeUnit.MILLISECONDS.convert(age),
                state instanceof AbstractTypedStateMachine<?, ?>);
    }

    private static long notNegative(String name, long bytes) {
        if (bytes < 0) {
            throw new ConsensusError.Invalid(name + " must be 0 or more, not " + bytes).asException();
        }
        return bytes;
    }

    /**
     * Keeps the events on disk too, if the state machine asks for that. Call it before anything is applied.
     *
     * @param lanes whose storage and background lanes it uses until {@link #close}
     */
    public void keepIn(FeedFolder folder, Lanes lanes) {
        if (isKept && diskBytesMax > 0) {
            FeedArchive created = new FeedArchive(folder, diskBytesMax, ageMillisMax, lanes, this::lookForGaps);
            created.skipTo(ring.end());
            archive = created;
        }
    }

    /** The state machine for the engine, whose snapshots must not overtake the events in them. */
    public StateMachine guard(StateMachine state) {
        return archive != null ? new SyncedSnapshots(state, archive) : state;
    }

    /**
     * Begins to use the files, and to exchange events with the peers. Call it before a peer's snapshot can arrive.
     *
     * @param snapshotIndex the position of the replica's own snapshot; 0 without one, and {@link Long#MAX_VALUE} if
     *     that is unknown
     */
    public void connect(FeedPeers group, long snapshotIndex) {
        if (archive != null) {
            archive.begin(Math.max(snapshotIndex, ring.end()));
            FeedExchange created = new FeedExchange(archive, group, ring::end);
            exchange = created;
            created.start();
        }
    }

    private void lookForGaps() {
        if (exchange != null) {
            exchange.backfill().request();
        }
    }

    /** Whether the replica may still get events that it lacks from its peers. */
    public boolean isFetching() {
        return exchange != null && !exchange.backfill().isSettled();
    }

    /** The last index that this replica has applied. */
    long end() {
        return ring.end();
    }

    /**
     * Asks whether a member has applied what this replica has now, and has all of those events that its peers can give
     * it. Only then may it take the place of another.
     *
     * @param onProgress runs when the member has fetched more since its last answer
     */
    public Supplier<CompletionStage<Boolean>> readinessOf(NodeId member, Runnable onProgress) {
        return exchange == null
                ? () -> CompletableFuture.completedStage(true)
                : exchange.readinessOf(member, onProgress);
    }

    /** Takes its share of the process's heap until {@link #close}, unless it is simulated. */
    public void start(Lanes lanes) {
        waker = lanes::loop;
        pace = new ReaderPace(lanes);
        if (isKept && lanes.hasThreads()) {
            sharesHeap = true;
            FeedHeap.OF_PROCESS.add(ring);
        }
    }

    public void close() {
        FeedHeap.OF_PROCESS.remove(ring);
        if (exchange != null) {
            exchange.backfill().close();
        }
        if (archive != null) {
            archive.close();
        }
    }

    /** Refuses {@link FeedPlace#START}, since the state may begin with data that no event has. */
    public void onInitialData() {
        mayHaveInitialData = true;
    }

    // ---- the apply thread ----

    /** Records commands that the state machine has executed, without those that it rejected. */
    public void onExecuted(List<Decision> commands, List<Bytes> results) {
        // The caller reports a wrong number of results.
        if (!isKept || results.size() != commands.size()) {
            return;
        }
        for (int i = 0; i < commands.size(); i++) {
            if (!(isTyped && EncodedResult.parse(results.get(i)).kind() == EncodedResult.Kind.THROWN)) {
                Decision command = commands.get(i);
                batch.add(Entry.command(command.position(), command.command(), results.get(i)));
            }
        }
    }

    public void onTimer(long index, Bytes name) {
        if (!isKept) {
            return;
        }
        int last = batch.size() - 1;
        if (last >= 0 && batch.get(last).index() == index) {
            batch.set(last, batch.get(last).asStep(timers++));
        } else {
            timers = 1;
        }
        batch.add(Entry.timer(index, name));
    }

    /** Call it before a state on disk commits up to an index, since it will not replay those events. */
    public void beforeCommit(long index) {
        if (archive != null && index > archivedIndex) {
            archiveUpTo(archive, index);
            archive.awaitWritten();
        }
    }

    private void archiveUpTo(FeedArchive files, long index) {
        files.append(archivedIndex, index, List.copyOf(batch.subList(archivedCount, batch.size())));
        archivedCount = batch.size();
        archivedIndex = index;
    }

    /** Forgets the events of a batch that is undone. */
    public void discardBatch() {
        if (archive != null && archivedIndex > ring.end()) {
            archivedIndex = ring.end();
            archive.cutAfter(archivedIndex);
        }
        clearBatch();
    }

    private void clearBatch() {
        batch.clear();
        archivedCount = 0;
    }

    @Override
    public void onApplied(long index) {
        if (isKept) {
            if (sharesHeap) {
                FeedHeap.OF_PROCESS.makeRoomFor(
                        batch.stream().mapToLong(Entry::heapBytes).sum());
            }
            // First, so that the archive has each event that the ring drops.
            if (archive != null && index > archivedIndex) {
                archiveUpTo(archive, index);
            }
            if (pace != null) {
                pace.onApplied(batch);
            }
            ring.append(batch, index);
            clearBatch();
            wakeReaders();
        }
    }

    @Override
    public void onRestored(long index) {
        discardBatch();
        archivedIndex = index;
        if (archive != null) {
            archive.skipTo(index);
        }
        if (exchange != null) {
            exchange.backfill().requestAfter(() -> ring.restartAt(index));
        } else {
            ring.restartAt(index);
            // The feed may have been connected meanwhile.
            lookForGaps();
        }
        wakeReaders();
    }

    private void wakeReaders() {
        if (!subscriptions.isEmpty() && !isWakeQueued.getAndSet(true)) {
            waker.execute(() -> {
                isWakeQueued.set(false);
                tellAll(FeedSubscription::onNews);
            });
        }
    }

    // ---- any thread ----

    /** If no thread can be started for a reader, its task stays queued for the next free one. */
    private void tellAll(Consumer<FeedSubscription> news) {
        for (FeedSubscription subscription : subscriptions) {
            Attempt.run(
                    () -> news.accept(subscription),
                    failure -> LOG.warn("a subscriber of the feed must wait for a thread", failure));
        }
    }

    /**
     * Adds a reader in this process, at a place other than {@link FeedPlace#NOW}.
     *
     * @param executor runs the subscriber's code
     */
    public void subscribe(
            FeedPlace after,
            Flow.Subscriber<? super FeedEvent<Bytes, Bytes>> subscriber,
            Executor executor,
            ReplicaPositions positions) {
        subscribe(new Request(after, null, CompletableFuture::new), subscriber, executor, positions);
    }

    /**
     * What a reader asks for.
     *
     * @param remoteName null for a reader in this process
     * @param now makes a linearizable read
     */
    public record Request(FeedPlace after, @Nullable String remoteName, Supplier<CompletionStage<ReadResult>> now) {}

    /** Adds any reader. */
    public void subscribe(
            Request request,
            Flow.Subscriber<? super FeedEvent<Bytes, Bytes>> subscriber,
            Executor executor,
            ReplicaPositions positions) {
        FeedSubscription subscription =
                new FeedSubscription(this, pace, positions, subscriber, executor, request.remoteName);
        subscriptions.add(subscription);
        if (!isKept) {
            subscription.end(NO_FEED.asException());
        } else if (request.after.equals(FeedPlace.NOW)) {
            subscription.startAt(request.now.get());
        } else {
            subscription.start(request.after, !(mayHaveInitialData && request.after.equals(FeedPlace.START)));
        }
    }

    void forget(FeedSubscription ended) {
        subscriptions.remove(ended);
    }

    FeedRing ring() {
        return ring;
    }

    /** A page of events that the ring has dropped; an empty one if the next event is not to be had. */
    CompletionStage<Page> read(Entry after, Cursor cursor, boolean awaitsPeers) {
        FeedArchive files = archive;
        FeedExchange peers = awaitsPeers ? exchange : null;
        if (files == null) {
            return CompletableFuture.completedStage(new Page(List.of(), cursor));
        }
        return files.read(after, cursor, ring.end())
                .thenCompose(page -> page.entries().isEmpty() && peers != null
                        ? peers.backfill().request().thenCompose(settled -> files.read(after, Cursor.NONE, ring.end()))
                        : CompletableFuture.completedStage(page));
    }

    /** Completes when {@link #oldest} knows the files. */
    CompletionStage<?> opened() {
        return archive != null
                ? archive.gaps(0).exceptionally(failure -> List.of())
                : CompletableFuture.completedStage(true);
    }

    /** The place after which the replica has every event. */
    Entry oldest() {
        Entry floor = ring.floor();
        return oldestSegment()
                .map(first -> Entry.after(first.from()))
                .filter(floor::isAfter)
                .orElse(floor);
    }

    private Optional<Segment> oldestSegment() {
        return archive != null ? archive.oldest(ring.floor().index()) : Optional.empty();
    }

    /** Empty if the state machine asks for no feed. */
    public Optional<FeedStatus> status() {
        if (!isKept) {
            return Optional.empty();
        }
        long end = ring.end();
        List<FeedStatus.Reader> readers = subscriptions.stream()
                .flatMap(each -> each.status(end).stream())
                .sorted(Comparator.comparingLong(FeedStatus.Reader::lag).reversed())
                .toList();
        if (archive == null) {
            return Optional.of(
                    new FeedStatus(oldest().index(), Optional.empty(), 0, false, 0, Optional.empty(), readers));
        }
        long now = archive.folder().wallMillis().getAsLong();
        return Optional.of(new FeedStatus(
                oldest().index(),
                oldestSegment().map(first -> Duration.ofMillis(Math.max(0, now - first.firstMillis()))),
                archive.bytes(),
                isFetching(),
                archive.failures(),
                archive.problem(),
                readers));
    }

    /**
     * Ends the present subscriptions. Only a replica that is closed first serves the events that their readers go on
     * requesting: those of one that has failed may be wrong. One that has diverged deletes its files.
     */
    public void endAll(ConsensusError error) {
        if (error instanceof ConsensusError.Diverged && archive != null) {
            archive.discard();
        }
        if (error instanceof ConsensusError.Closed) {
            tellAll(subscription -> subscription.endAfterHeap(error.asException()));
        } else {
            tellAll(subscription -> subscription.end(error.asException()));
        }
    }
}
