package io.quorate.api;

import io.quorate.runtime.replica.ElectionLoop;
import java.util.Objects;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Configures and starts an {@link Election}. */
public final class ElectionBuilder {

    private final @Nullable ReplicaBuilder own;
    private final @Nullable Replica given;
    private LongConsumer elected = token -> {};
    private Runnable deposed = () -> {};

    ElectionBuilder(ReplicaBuilder own) {
        this.own = own;
        this.given = null;
    }

    ElectionBuilder(Replica given) {
        this.own = null;
        this.given = Objects.requireNonNull(given, "replica");
    }

    /**
     * Configures the election's own replica: its engine, its transport, and their settings.
     *
     * @throws IllegalStateException if the election uses a replica that already runs
     */
    public ElectionBuilder replica(Consumer<ReplicaBuilder> configure) {
        if (own == null) {
            throw new IllegalStateException(
                    "the replica of this election already runs; configure it in its own builder");
        }
        configure.accept(own);
        return this;
    }

    /**
     * Adds a callback that starts the leader's work, with the fencing token. It should return soon,
     * since {@link #onDeposed} waits for it. If it throws, the instance resigns.
     *
     * <p>It runs only once this replica's state machine has applied every command that was decided
     * before this replica began to lead.
     */
    public ElectionBuilder onElected(LongConsumer callback) {
        elected = elected.andThen(callback);
        return this;
    }

    /**
     * Adds a callback that stops the leader's work. It runs once after each {@link #onElected}
     * call, even if that call threw. An instance that resigns or closes transfers leadership only
     * after this callback has returned.
     */
    public ElectionBuilder onDeposed(Runnable callback) {
        Objects.requireNonNull(callback, "callback");
        Runnable earlier = deposed;
        deposed =
                () -> {
                    try {
                        callback.run();
                    } finally {
                        earlier.run();
                    }
                };
        return this;
    }

    /**
     * Joins the election, and returns without waiting for a leader.
     *
     * @throws ConsensusException as {@link ReplicaBuilder#start} does
     */
    public Election start() {
        Replica replica = own == null ? Objects.requireNonNull(given) : own.start();
        Supplier<CompletionStage<ProposalResult>> proposeBlank =
                own == null ? replica::proposeToken : () -> replica.propose(Bytes.utf8("elected"));
        ElectionLoop loop = new ElectionLoop(replica, proposeBlank, elected, deposed);
        loop.start();
        return new Election(replica, loop, own != null);
    }
}
