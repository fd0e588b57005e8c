package io.quorate.kv.resp.enrolment;

/** What an {@link Enrolment.Tenant} uses to store its rows. */
public interface EnrolledWriter {

    /**
     * Whether a write has a chance. It has none without a leader, or while the cluster runs an earlier version of the
     * program. Safe to call from any thread.
     */
    boolean isAvailable();

    /** Whether the node has been without a leader for longer than an election takes. */
    boolean isCutOff();

    /** Runs a task on the event loop, unless the front end has stopped. Any thread may call it. */
    void execute(Runnable task);

    /** Sends a write under the present enrolment, or under a new one. It may be refused at once. */
    void write(Enrolment.Write write);
}
