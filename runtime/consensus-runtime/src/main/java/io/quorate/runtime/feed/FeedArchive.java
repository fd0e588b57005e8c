package io.quorate.runtime.feed;

import io.quorate.api.ConsensusError;
import io.quorate.runtime.feed.SegmentReader.Cursor;
import io.quorate.runtime.feed.SegmentReader.Page;
import io.quorate.runtime.platform.Lanes;
import io.quorate.runtime.poll.Alarm;
import io.quorate.support.QueuedOnce;
import io.quorate.support.TimedJoin;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A feed's events on disk. It writes the {@link FeedFiles} on the storage lane, and reads and syncs them on the
 * background lane, so neither holds up a write. No failure of the disk leaves this class. Thread-safe.
 *
 * <p>The order of durability: replay makes the events after the state's position again, so only those up to it must be
 * on the disk.
 *
 * <ol>
 *   <li>A snapshot is written after the events in it are synced.
 *   <li>A database commits after its events are written, and their sync follows at once.
 *   <li>A start forgets the events after the state's position, since replay may reject a command that they have.
 * </ol>
 */
final class FeedArchive {
    private static final Logger LOG = LoggerFactory.getLogger(FeedArchive.class);

    /** Events wait this long for others, unless they fill a buffer. */
    private static final long WRITE_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    private static final long COMMIT_SYNC_NANOS = TimeUnit.MILLISECONDS.toNanos(10);

    /** A feed with files looks at their age and the free space this often, also while its group sleeps. */
    private static final long TRIM_MILLIS_MAX = TimeUnit.MINUTES.toMillis(10);

    private static final Duration SYNC_TIMEOUT = Duration.ofSeconds(10);

    /** Work on the disk. */
    private interface Step<T> {
        T run() throws IOException;
    }

    private final FeedFolder folder;
    private final Lanes lanes;
    private final FeedFiles files;
    private final WriteQueue queue;
    private final Runnable onGap;
    private final QueuedOnce write;
    private final Alarm writeAlarm;
    private final Alarm syncAlarm;
    private final Alarm trimAlarm;
    private final AtomicLong failures = new AtomicLong();
    private final AtomicBoolean isClosed = new AtomicBoolean();
    private final AtomicBoolean isSyncing = new AtomicBoolean();
    private volatile boolean hasBegun;
    private volatile boolean hasAppended;
    private volatile boolean isDiscarded;
    private volatile boolean hasCommits;
    private volatile @Nullable String problem;

    /** The index up to which the files have had their chance to get the events. Written on the storage lane. */
    private volatile long reached;

    /** A cut that waits for the files to open. Storage lane only. */
    private long cut = WriteQueue.NO_CUT;

    /** @param onGap is told when events may be missing that a peer has. It must not block */
    FeedArchive(FeedFolder folder, long bytesMax, long ageMillisMax, Lanes lanes, Runnable onGap) {
        this.folder = folder;
        this.lanes = lanes;
        this.onGap = onGap;
        this.files = new FeedFiles(folder, bytesMax, ageMillisMax, this::onDamage);
        this.queue = new WriteQueue(folder.space(), lanes.hasThreads());
        this.write = new QueuedOnce(lanes::storage, this::writeQueued);
        this.writeAlarm = new Alarm(lanes, write::request);
        this.syncAlarm = new Alarm(lanes, this::syncUnlessBusy);
        this.trimAlarm = new Alarm(lanes, this::yieldSpace);
        folder.space().addFeeds(1);
    }

    /** The state will begin at this index, unless it has begun. */
    synchronized void begin(long index) {
        if (!hasAppended) {
            queue.cutAfter(index);
        }
        hasBegun = true;
    }

    // ---- the apply thread ----

    void append(long from, long to, List<Entry> entries) {
        if (!hasAppended) {
            synchronized (this) {
                begin(from);
                hasAppended = true;
            }
        }
        if (queue.add(new Block(from, to, folder.wallMillis().getAsLong(), entries)) >= SegmentReader.BUFFER_BYTES
                || folder.space().isQueueFull()) {
            write.request();
        } else {
            writeAlarm.ringWithin(WRITE_NANOS);
        }
    }

    /** Returns once the appended events would survive the process, unless the disk hangs. */
    void awaitWritten() {
        hasCommits = true;
        if (!queue.isStalled()
                && !await(after(awaited(lanes::storage), () -> true), Duration.ofNanos(WriteQueue.WAIT_NANOS))) {
            queue.onStalled();
        }
        syncAlarm.ringWithin(COMMIT_SYNC_NANOS);
    }

    void cutAfter(long index) {
        queue.cutAfter(index);
        write.request();
    }

    void skipTo(long index) {
        queue.skipTo(index);
    }

    // ---- any thread ----

    /** Returns once the appended events would survive a power loss, unless the disk fails or hangs. */
    void awaitSynced() {
        if (!isClosed.get() && !await(sync(awaited(lanes::storage), awaited(lanes::background)), SYNC_TIMEOUT)) {
            onDamage("a sync has not ended within " + SYNC_TIMEOUT.toSeconds() + " s");
        }
    }

    /** In virtual time nobody can wait, so the caller does the work itself. */
    private Executor awaited(Executor lane) {
        return lanes.hasThreads() ? lane : Runnable::run;
    }

    /** Returns whether the work has ended in time, well or not. */
    private static boolean await(CompletableFuture<?> work, Duration timeout) {
        return TimedJoin.orElse(work.handle((done, failure) -> true), timeout, false);
    }

    private void syncUnlessBusy() {
        if (isSyncing.getAndSet(true)) {
            syncAlarm.ringWithin(COMMIT_SYNC_NANOS);
        } else {
            sync(lanes::storage, lanes::background).whenComplete((done, failure) -> isSyncing.set(false));
        }
    }

    private CompletableFuture<?> sync(Executor storage, Executor background) {
        return after(storage, files::unsynced)
                .thenCompose(plan -> run(background, () -> files.sync(plan))
                        .thenCompose(failed -> run(storage, () -> {
                            files.onSynced(plan, failed);
                            return true;
                        })));
    }

    /**
     * The events after a place, up to at most the index {@code limit}; none if the disk lacks the next one. Fails with
     * {@link ConsensusError.Overloaded} if the files cannot be opened at present.
     */
    CompletableFuture<Page> read(Entry place, Cursor cursor, long limit) {
        long next = place.nextIndex();
        return after(lanes::storage, () -> Optional.ofNullable(files.lastIn(new Gap(next - 1, next))))
                .thenCompose(found -> found.isPresent()
                        ? read(found.get(), place, cursor, limit)
                        : CompletableFuture.completedFuture(new Page(List.of(), Cursor.NONE)));
    }

    private CompletableFuture<Page> read(Segment segment, Entry place, Cursor cursor, long limit) {
        boolean goesOn = cursor.number() == segment.number() && cursor.index() < place.nextIndex();
        SegmentReader reader =
                new SegmentReader(fileOf(segment.number()), segment, goesOn ? cursor : Cursor.atStartOf(segment));
        return run(lanes::background, () -> reader.pageAfter(place, limit))
                .thenCompose(page -> page.entries().isEmpty()
                        ? run(lanes::storage, () -> {
                            files.onDamaged(segment, page.cursor());
                            return page;
                        })
                        : CompletableFuture.completedFuture(page));
    }

    SegmentReader.Source fileOf(long number) {
        return SegmentReader.fileOf(files.disk(), number);
    }

    /** The gaps up to the index {@code limit}, the newest first. */
    CompletableFuture<List<Gap>> gaps(long limit) {
        return after(lanes::storage, () -> files.gapsUpTo(Math.min(limit, reached)));
    }

    /** The newest part of a peer's gaps that is here, up to the index {@code limit}. */
    CompletableFuture<Optional<Segment>> offer(List<Gap> gaps, long limit) {
        return after(lanes::storage, () -> {
            for (Gap gap : gaps) {
                Gap applied = new Gap(gap.from(), Math.min(gap.to(), limit));
                Segment found = applied.to() > applied.from() ? files.lastIn(applied) : null;
                if (found != null) {
                    return Optional.of(found.within(applied));
                }
            }
            return Optional.empty();
        });
    }

    /** Checks a peer's segment, and stores it. */
    CompletableFuture<?> adopt(Segment offered, byte[] file) {
        SegmentReader reader = new SegmentReader(
                (offset, bytes) -> ByteBuffer.wrap(file).slice((int) offset, bytes),
                offered,
                Cursor.atStartOf(offered));
        return run(lanes::background, reader::intactPart)
                .thenCompose(intact -> after(lanes::storage, () -> {
                    if (intact.to() < offered.to()) {
                        throw new IllegalArgumentException("the peer's file is damaged after position " + intact.to());
                    }
                    int blocksBytes = (int) intact.bytes() - Segment.HEADER_BYTES;
                    files.adopt(offered, ByteBuffer.wrap(file, Segment.HEADER_BYTES, blocksBytes));
                    trim();
                    return true;
                }))
                .thenCompose(stored -> sync(lanes::storage, lanes::background));
    }

    /** The oldest segment from which the events lead without a gap to those that the ring has after an index. */
    Optional<Segment> oldest(long ringFloor) {
        // The events that are still queued will follow the written ones.
        long index = queue.isSkipping() ? ringFloor : Math.min(ringFloor, reached);
        return Optional.ofNullable(files.firstLeadingTo(Math.max(1, index)));
    }

    long bytes() {
        return files.bytes();
    }

    long failures() {
        return failures.get();
    }

    Optional<String> problem() {
        return queue.isStalled() ? Optional.of("the disk does not keep up") : Optional.ofNullable(problem);
    }

    FeedFolder folder() {
        return folder;
    }

    /** Deletes all events, and takes no more, since they may be wrong. */
    void discard() {
        if (!isDiscarded) {
            isDiscarded = true;
            run(lanes::storage, () -> {
                files.clear();
                return true;
            });
        }
    }

    /** Call it after the last batch, and before the lanes close. */
    void close() {
        if (isClosed.getAndSet(true)) {
            return;
        }
        if (lanes.hasThreads()) {
            await(
                    hasCommits ? sync(lanes::storage, lanes::background) : after(lanes::storage, () -> true),
                    queue.isStalled() ? Duration.ZERO : SYNC_TIMEOUT);
        }
        queue.release(queue.take());
        folder.space().addFeeds(-1);
        folder.space().addStored(-files.bytes());
    }

    private void yieldSpace() {
        after(lanes::storage, () -> {
            files.yieldSpace();
            return true;
        });
    }

    /** Runs a step on the storage lane, after all queued events are written. */
    private <T> CompletableFuture<T> after(Executor storage, Step<T> step) {
        return run(storage, () -> {
            writeQueued();
            if (!files.isOpen() || isDiscarded) {
                throw unavailable();
            }
            return step.run();
        });
    }

    private <T> CompletableFuture<T> run(Executor lane, Step<T> step) {
        CompletableFuture<T> result = new CompletableFuture<>();
        lane.execute(() -> {
            try {
                result.complete(step.run());
            } catch (IOException e) {
                onProblem(e);
                result.completeExceptionally(unavailable());
            } catch (RuntimeException e) {
                result.completeExceptionally(e);
            }
        });
        return result;
    }

    private static RuntimeException unavailable() {
        return new ConsensusError.Overloaded("the number of the feed's files that can be used", 0).asException();
    }

    // ---- the storage lane ----

    private void writeQueued() {
        List<String> owners = files.isOpen() ? List.of() : folder.owners().get();
        if (!hasBegun || (!files.isOpen() && owners.isEmpty())) {
            return;
        }
        WriteQueue.Work work = queue.take();
        cut = Math.min(cut, work.cut());
        try {
            if (!isDiscarded) {
                store(work, owners);
            }
        } catch (IOException e) {
            onProblem(e);
        } finally {
            reached = work.reached();
            queue.release(work);
        }
    }

    private void store(WriteQueue.Work work, List<String> owners) throws IOException {
        boolean mayLack = !files.isOpen() || problem != null;
        if (!files.isOpen()) {
            files.open(owners);
        }
        files.cutAfter(cut);
        long end = Math.min(cut, reached);
        cut = WriteQueue.NO_CUT;
        for (Block block : joined(work.blocks())) {
            mayLack |= block.from() != end;
            end = block.to();
            if (files.append(block)) {
                syncAlarm.ringWithin(0);
            }
        }
        trim();
        if (!work.blocks().isEmpty()) {
            problem = null;
            if (mayLack || end != work.reached()) {
                onGap.run();
            }
        }
    }

    /** Few and large blocks are cheaper to write and to read. */
    private List<Block> joined(List<Block> blocks) {
        long bytesMax = Math.min(SegmentReader.BUFFER_BYTES, files.segmentBytes());
        List<Block> joined = new ArrayList<>();
        int first = 0;
        long bytes = 0;
        for (int next = 1; next <= blocks.size(); next++) {
            Block last = blocks.get(next - 1);
            bytes += last.storedBytes();
            if (next == blocks.size() || bytes >= bytesMax || blocks.get(next).from() != last.to()) {
                joined.add(Block.join(blocks.subList(first, next)));
                first = next;
                bytes = 0;
            }
        }
        return joined;
    }

    private void trim() throws IOException {
        long millis = files.trim();
        if (millis >= 0) {
            trimAlarm.ringWithin(TimeUnit.MILLISECONDS.toNanos(Math.min(millis, TRIM_MILLIS_MAX)));
        }
    }

    private void onProblem(IOException failure) {
        failures.incrementAndGet();
        if (problem == null) {
            LOG.warn("the feed's disk fails, so its readers may find their places gone: {}", failure.toString());
        }
        problem = failure.toString();
    }

    private void onDamage(String what) {
        failures.incrementAndGet();
        LOG.warn("the feed may have lost events, which it will ask its peers for: {}", what);
        onGap.run();
    }
}
