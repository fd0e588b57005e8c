package io.quorate.api;

import java.util.function.Consumer;
import java.util.function.LongConsumer;

/** Configures and starts an {@link Election}. */
public abstract class ElectionBuilder {

    /** For the module {@code consensus-runtime}, which has the one subclass. */
    protected ElectionBuilder() {}

    /**
     * Configures the election's own replica: its engine, its transport, and their settings.
     *
     * @throws IllegalStateException if the election uses a replica that already runs
     */
    public abstract ElectionBuilder replica(Consumer<ReplicaBuilder> configure);

    /**
     * Adds a callback that starts the leader's work, with the fencing token. It should return soon, since
     * {@link #onDeposed} waits for it. If it throws, the instance resigns.
     *
     * <p>It runs only once this replica's state machine has applied every command that was decided before this replica
     * began to lead.
     */
    public abstract ElectionBuilder onElected(LongConsumer callback);

    /**
     * Adds a callback that stops the leader's work. It runs once after each {@link #onElected} call, even if that call
     * threw. An instance that resigns or closes transfers leadership only after this callback has returned.
     */
    public abstract ElectionBuilder onDeposed(Runnable callback);

    /**
     * Joins the election, and returns without waiting for a leader.
     *
     * @throws ConsensusException as {@link ReplicaBuilder#start} does
     */
    public abstract Election start();
}
