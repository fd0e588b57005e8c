package io.quorate.kv.resp.batch;

import io.quorate.api.Bytes;
import io.quorate.kv.resp.program.data.Access;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The unanswered jobs of one connection, in request order.
 *
 * <p>Invariant: a pipeline is in at most one batcher's queue or one batch at a time, and a batch takes its oldest
 * unanswered jobs. So its jobs take effect in the order in which they were sent.
 */
public final class Pipeline {

    private static final int JOBS_MAX = 1_024;
    private static final int BYTES_MAX = 1 << 20;

    /** The connection that owns a pipeline. */
    public interface Owner {
        /** Called when a batch has completed: there may be replies to send, and jobs to schedule. */
        void advance();

        /** Closes the connection, because the outcome of a write is unknown and RESP has no reply for that. */
        void abandon();
    }

    private final Batchers batchers;
    private final Owner owner;
    private final Patience patience;
    private final Deque<Job> jobs = new ArrayDeque<>();
    private long bytes;
    private boolean scheduled;
    private boolean heavy;

    public Pipeline(Batchers batchers, Owner owner) {
        this.batchers = batchers;
        this.owner = owner;
        this.patience = batchers.newPatience();
    }

    public boolean isEmpty() {
        return jobs.isEmpty();
    }

    /** Whether the oldest job is {@link Job#deferred}. */
    private boolean isDeferred() {
        return !jobs.isEmpty() && jobs.getFirst().isDeferred();
    }

    /** Whether the oldest job is deferred, and may wait for ever. */
    public boolean isBlocked() {
        return isDeferred() && !jobs.getFirst().isBrief();
    }

    public long bytes() {
        return bytes;
    }

    public boolean hasCapacity() {
        return jobs.isEmpty()
                || (jobs.size() < JOBS_MAX
                        && bytes < BYTES_MAX
                        && !jobs.getLast().isBarrier());
    }

    public void add(Job job) {
        Job earlier = job.predecessor();
        if (earlier != null) {
            add(earlier);
        }
        if (job.unit().length > batchers.unitBytesMax()) {
            job.makeLarge();
        }
        heavy &= !jobs.isEmpty();
        jobs.add(job);
        bytes += job.bytes();
    }

    /** The pieces of the next reply if it is ready and large; otherwise null. {@link #nextReply} removes it. */
    public @Nullable List<Bytes> peekLargeReply() {
        return jobs.isEmpty() ? null : jobs.getFirst().largeReply();
    }

    /** Removes the oldest job and returns its reply; returns null if that reply is not ready. */
    public @Nullable Bytes nextReply() {
        Bytes reply = jobs.isEmpty() ? null : jobs.getFirst().reply();
        if (reply == null) {
            return null;
        }
        patience.endWait();
        Job answered = jobs.removeFirst();
        bytes -= answered.bytes();
        answered.onSent();
        return answered.withTrailer(reply);
    }

    /** Drops all jobs. Those in a batch may still take effect. */
    public void clear() {
        bytes = 0;
        while (!jobs.isEmpty()) {
            jobs.removeFirst().drop();
        }
    }

    /** Whether each unanswered job's user still has the rights with which it was authorized. */
    public boolean hasSameRights() {
        return jobs.stream().allMatch(Job::isAnsweredOrHasSameRights);
    }

    /** Queues this pipeline for the next batch. Call it after {@link #nextReply} has returned null. */
    public void schedule() {
        if (!jobs.isEmpty() && !isBlocked()) {
            patience.beginWait();
        }
        if (isDeferred()) {
            jobs.getFirst().takeTurn();
        } else if (!scheduled && !jobs.isEmpty()) {
            scheduled = true;
            batchers.enter(this, nextAccess());
        }
    }

    /** Chooses the batcher. Reads that precede a write join the write's batch, which saves a round trip. */
    private Access nextAccess() {
        for (Job job : jobs) {
            if (job.access() != Access.READ) {
                return job.access() == Access.WRITE && !heavy
                        ? Access.WRITE
                        : jobs.getFirst().access();
            }
        }
        return Access.READ;
    }

    /**
     * Offers the unanswered jobs to {@code taker} in order. Stops at the first job that is deferred, or that
     * {@code taker} declines.
     */
    void offer(Predicate<Job> taker) {
        for (Job job : jobs) {
            if (job.isDeferred() || (job.reply() == null && !taker.test(job))) {
                return;
            }
        }
    }

    /**
     * Records that this pipeline's jobs used up the work budget of a batch. Until the pipeline is empty, reads at its
     * front no longer join the batch of a later write. This keeps expensive reads out of the log, where every replica
     * would execute them.
     */
    void markHeavy() {
        heavy = true;
    }

    /** Records that the client has closed the connection, or its own half of it. */
    public void onClose() {
        patience.onClose();
    }

    /** Whether the client counts as having given up its writes. */
    boolean isAbandoned() {
        return patience.hasGivenUp();
    }

    void resume() {
        scheduled = false;
        patience.endWait();
        owner.advance();
    }

    void abandon() {
        owner.abandon();
    }
}
