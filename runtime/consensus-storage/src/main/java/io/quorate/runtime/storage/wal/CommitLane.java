package io.quorate.runtime.storage.wal;

import io.quorate.api.Bytes;
import io.quorate.api.ConsensusError;
import io.quorate.runtime.Invariant;
import io.quorate.support.Burst;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Group commit: the records of all groups that arrive while one batch is written and synced form the next batch. There
 * is no timer, and the queue is unbounded, so appends never block.
 *
 * <p>After a write or sync has failed, nothing more is written. A disk that is too full for the next segment is not a
 * failure: the records stay queued until there is free space.
 */
public final class CommitLane {

    private static final Logger LOG = LoggerFactory.getLogger(CommitLane.class);

    private final Executor executor;
    private final Executor later;
    private final LogWriter writer;
    private final FolderWatch folder;
    private final long batchBytesMax;
    private final Runnable afterCommit;
    private final Runnable wakeUp = this::scheduleIfIdle;

    /** Held while a batch is written. */
    private final ReentrantLock writing = new ReentrantLock();

    /** Guarded by this. */
    private final ArrayDeque<Waiting> waiting = new ArrayDeque<>();

    /** Guarded by this. */
    private boolean scheduled;

    /** Guarded by this. */
    private boolean closed;

    /** Whether the oldest queued record is waiting for free disk space. */
    private volatile boolean isDiskFull;

    private volatile @Nullable ConsensusError failure;

    /** The logs with newly durable records, whose listeners have not been notified. */
    private final Queue<GroupLog> advanced = new ConcurrentLinkedQueue<>();

    private volatile long batches;
    private volatile LongConsumer syncListener = nanos -> {};

    /**
     * @param isCopy whether {@link Relocation} is moving the record out of an older segment, where it is durable
     *     already
     */
    private record Waiting(GroupLog log, long lsn, Bytes record, boolean isCopy) {
        int size() {
            return WalFormat.recordSize(record.size());
        }
    }

    /**
     * Creates an idle commit lane.
     *
     * @param lanes provides the serial executors that commits run on
     * @param batchBytesMax the maximum size of a batch; a single record may exceed it
     * @param afterCommit runs on the commit executor after each batch, and after a failure
     */
    public CommitLane(WalLanes lanes, LogWriter writer, FolderWatch folder, long batchBytesMax, Runnable afterCommit) {
        this.executor = lanes.commit();
        this.later = lanes.commitLater();
        this.writer = writer;
        this.folder = folder;
        this.batchBytesMax = batchBytesMax;
        this.afterCommit = afterCommit;
        this.batches = writer.lastBatch();
    }

    public @Nullable ConsensusError failure() {
        return failure;
    }

    /**
     * Queues records for the next commit.
     *
     * @return the LSN of the last record
     * @throws io.quorate.api.ConsensusException if the log has failed; then nothing was queued
     */
    public long append(GroupLog log, List<Bytes> records) {
        long last;
        boolean isIdle;
        synchronized (this) {
            ConsensusError failed = failure;
            if (failed != null) {
                throw failed.asException();
            }
            Invariant.check(!closed, "records are appended to a closed log");
            long lsn = log.append(records);
            for (Bytes record : records) {
                waiting.add(new Waiting(log, lsn++, record, false));
            }
            last = lsn - 1;
            isIdle = !scheduled;
        }
        if (isIdle) {
            Burst.wake(wakeUp);
        }
        return last;
    }

    private void scheduleIfIdle() {
        synchronized (this) {
            if (scheduled || waiting.isEmpty()) {
                return;
            }
            scheduled = true;
        }
        executor.execute(this::run);
    }

    /** Queues a copy of a durable record, so that the record's segment can be removed. */
    void copy(GroupLog log, long lsn, Bytes record) {
        synchronized (this) {
            if (failure != null || closed) {
                return;
            }
            log.copyQueued();
            waiting.add(new Waiting(log, lsn, record, true));
        }
        scheduleIfIdle();
    }

    /** The next log whose listener must be notified; null if there is none. */
    public @Nullable GroupLog pollAdvanced() {
        return advanced.poll();
    }

    /** The number of the last durable batch. */
    public long batches() {
        return batches;
    }

    /** Whether records are queued, or being written. */
    public synchronized boolean isBusy() {
        return scheduled || !waiting.isEmpty();
    }

    private void run() {
        try {
            commitOne();
            afterCommit.run();
        } finally {
            if (hasMore()) {
                (isDiskFull ? later : executor).execute(this::run);
            }
        }
    }

    private synchronized boolean hasMore() {
        scheduled = !waiting.isEmpty();
        return scheduled;
    }

    /**
     * Commits all queued records on the calling thread. Returns early if the log has failed. If the disk is full, fails
     * the log, because the caller is closing and cannot wait for free space.
     *
     * <p>The queued records may include those of groups that stay open. Their listeners are notified by an extra task
     * on the executor, because there may be no later batch to notify them.
     */
    public void drain() {
        boolean hasCommitted = false;
        while (commitOne()) {
            hasCommitted = true;
        }
        if (hasCommitted) {
            executor.execute(afterCommit);
        }
        if (isDiskFull) {
            fail("the disk has no space for the last records of the log");
        }
    }

    /** Commits batches on the calling thread until a record is durable, the disk is full, or the log has failed. */
    public void commitUpTo(GroupLog log, long lsn) {
        boolean hasCommitted = false;
        while (log.durableLsn() < lsn && commitOne()) {
            hasCommitted = true;
        }
        if (hasCommitted) {
            executor.execute(afterCommit);
        }
    }

    /**
     * Commits one batch.
     *
     * @return whether there was one
     */
    private boolean commitOne() {
        writing.lock();
        try {
            return failure == null && writeBatch();
        } catch (IOException e) {
            fail("the log cannot be written: " + e);
            return false;
        } catch (RuntimeException | Error e) {
            fail("the log has failed: " + e);
            throw e;
        } finally {
            writing.unlock();
        }
    }

    private boolean writeBatch() throws IOException {
        Waiting first = poll();
        if (first == null || !checkFolder()) {
            return false;
        }
        if (!writer.begin(first.record.size())) {
            putBack(first);
            return false;
        }
        if (isDiskFull) {
            isDiskFull = false;
            LOG.info("the log has its next segment, and continues");
        }
        List<Waiting> batch = gatherBatch(first);
        for (Waiting next : batch) {
            if (!next.isCopy) {
                next.log.batched(next.lsn);
            }
            writer.add(next.log, next.lsn, next.record);
        }
        long offset = writer.batchOffset() + WalFormat.BATCH_HEADER;
        long written = commit();
        batches = writer.lastBatch();
        long end = committed(batch, offset);
        Invariant.check(end == written, "records are indexed up to byte %d, and end at %d", end, written);
        return true;
    }

    /** See {@link io.quorate.api.Storage#timeSyncs}. */
    public void timeSyncs(LongConsumer listener) {
        syncListener = listener;
    }

    private long commit() throws IOException {
        long startNanos = System.nanoTime();
        long written = writer.commit();
        syncListener.accept(System.nanoTime() - startNanos);
        return written;
    }

    private synchronized @Nullable Waiting poll() {
        return waiting.poll();
    }

    private void putBack(Waiting first) {
        synchronized (this) {
            if (failure == null) {
                waiting.addFirst(first);
            }
        }
        if (!isDiskFull) {
            isDiskFull = true;
            LOG.warn("the log waits for disk space or a file descriptor for its next segment");
        }
    }

    /** Returns {@code first} and dequeues the following records that fit into the same batch. */
    private synchronized List<Waiting> gatherBatch(Waiting first) {
        List<Waiting> batch = new ArrayList<>(waiting.size() + 1);
        long body = 0;
        Waiting next = first;
        while (next != null) {
            batch.add(next);
            body += next.size();
            next = waiting.peek();
            boolean fits = next != null && body + next.size() <= batchBytesMax && writer.fits(body + next.size());
            next = fits ? waiting.remove() : null;
        }
        return batch;
    }

    /**
     * Marks the batch's records as durable in their logs, and indexes their offsets.
     *
     * @return the offset after the last record
     */
    private long committed(List<Waiting> batch, long firstOffset) {
        long offset = firstOffset;
        int from = 0;
        while (from < batch.size()) {
            Waiting first = batch.get(from);
            int to = from + 1;
            if (first.isCopy) {
                first.log.copied(first.lsn, writer.segment(), offset, first.record.size());
                offset += first.size();
            } else {
                while (to < batch.size() && batch.get(to).log == first.log && !batch.get(to).isCopy) {
                    to++;
                }
                offset = first.log.durable(first.lsn, to - from, writer.segment(), offset);
                advanced.add(first.log);
            }
            from = to;
        }
        return offset;
    }

    /** Fails the log if its folder is gone, and returns whether it is still there. */
    public boolean checkFolder() {
        Optional<String> loss = folder.lossIfDue();
        loss.ifPresent(this::fail);
        return loss.isEmpty();
    }

    /** Fails the log permanently. Only the first call has an effect. */
    public void fail(String why) {
        String cause = folder.loss().orElse(why);
        synchronized (this) {
            if (failure != null) {
                return;
            }
            failure = new ConsensusError.StorageFailed(cause);
            waiting.clear();
        }
        executor.execute(afterCommit);
    }

    /**
     * Commits all queued records, and syncs the file that records how far the log is synced ({@link SyncedMark}). No
     * append may follow.
     */
    public void close() {
        synchronized (this) {
            closed = true;
        }
        drain();
        synchronized (this) {
            Invariant.check(waiting.isEmpty(), "%d records are left in a closed log", waiting.size());
        }
        writing.lock();
        try {
            if (failure == null) {
                writer.close();
            }
        } catch (IOException e) {
            fail("the log cannot be closed: " + e);
        } finally {
            writing.unlock();
        }
    }
}
