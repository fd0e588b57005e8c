package io.quorate.kv.resp.batch;

import io.quorate.api.Bytes;
import io.quorate.kv.resp.program.Access;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The jobs of one connection.
 *
 * <p>Invariant: it is in at most one lane and one batch at a time, and a batch takes its oldest
 * open jobs. So they take effect in the order in which they were sent.
 */
public final class Pipeline {

    private static final int JOBS_MAX = 1_024;
    private static final int BYTES_MAX = 1 << 20;

    /** The connection. */
    public interface Owner {
        /** A batch has ended: there may be replies to send, and jobs to schedule. */
        void advance();

        /** The outcome of a write is unknown, so no reply would be true. */
        void abandon();
    }

    private final Lanes lanes;
    private final Owner owner;
    private final Deque<Job> jobs = new ArrayDeque<>();
    private long bytes;
    private boolean scheduled;
    private boolean heavy;

    public Pipeline(Lanes lanes, Owner owner) {
        this.lanes = lanes;
        this.owner = owner;
    }

    public boolean isEmpty() {
        return jobs.isEmpty();
    }

    public long bytes() {
        return bytes;
    }

    public boolean hasRoom() {
        return jobs.isEmpty()
                || (jobs.size() < JOBS_MAX && bytes < BYTES_MAX && !jobs.getLast().isBarrier());
    }

    public void add(Job job) {
        heavy &= !jobs.isEmpty();
        jobs.add(job);
        bytes += job.bytes();
    }

    /** Removes the oldest job if it has its reply; null otherwise. */
    public @Nullable Bytes nextReply() {
        Bytes reply = jobs.isEmpty() ? null : jobs.getFirst().reply();
        if (reply != null) {
            bytes -= jobs.removeFirst().bytes();
        }
        return reply;
    }

    /** Drops all jobs. Those in a batch may still take effect. */
    public void clear() {
        jobs.clear();
        bytes = 0;
    }

    /** Asks for a place in a batch. Called after {@link #nextReply} has returned null. */
    public void schedule() {
        if (!scheduled && !jobs.isEmpty()) {
            scheduled = true;
            lanes.enter(this, nextAccess());
        }
    }

    /** Reads before a write join its batch, which saves a round trip. */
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

    /** Offers the open jobs in order, until one is not taken. */
    void offer(Predicate<Job> taker) {
        for (Job job : jobs) {
            if (job.reply() == null && !taker.test(job)) {
                return;
            }
        }
    }

    /**
     * Its jobs have ended a batch early. Until it is empty, its leading reads stay out of the log.
     */
    void markHeavy() {
        heavy = true;
    }

    void resume() {
        scheduled = false;
        owner.advance();
    }

    void abandon() {
        owner.abandon();
    }
}
