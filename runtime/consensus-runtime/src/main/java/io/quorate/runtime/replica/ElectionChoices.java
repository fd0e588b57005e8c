package io.quorate.runtime.replica;

import io.quorate.api.Bytes;
import io.quorate.api.Election;
import io.quorate.api.ElectionBuilder;
import io.quorate.api.ProposalResult;
import io.quorate.api.ReplicaBuilder;
import java.util.Objects;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Collects the callbacks of an election, and starts it. */
final class ElectionChoices extends ElectionBuilder {

    private final @Nullable ReplicaBuilder own;
    private final @Nullable RunningReplica given;
    private LongConsumer elected = token -> {};
    private Runnable deposed = () -> {};

    ElectionChoices(ReplicaBuilder own) {
        this.own = own;
        this.given = null;
    }

    ElectionChoices(RunningReplica given) {
        this.own = null;
        this.given = Objects.requireNonNull(given, "replica");
    }

    @Override
    public ElectionBuilder replica(Consumer<ReplicaBuilder> configure) {
        if (own == null) {
            throw new IllegalStateException(
                    "the replica of this election already runs; configure it in its own builder");
        }
        configure.accept(own);
        return this;
    }

    @Override
    public ElectionBuilder onElected(LongConsumer callback) {
        elected = elected.andThen(callback);
        return this;
    }

    @Override
    public ElectionBuilder onDeposed(Runnable callback) {
        Objects.requireNonNull(callback, "callback");
        Runnable earlier = deposed;
        deposed = () -> {
            try {
                callback.run();
            } finally {
                earlier.run();
            }
        };
        return this;
    }

    @Override
    public Election start() {
        RunningReplica replica = own == null ? Objects.requireNonNull(given) : (RunningReplica) own.start();
        Supplier<CompletionStage<ProposalResult>> proposeBlank =
                own == null ? replica::proposeToken : () -> replica.propose(Bytes.utf8("elected"));
        ElectionLoop loop = new ElectionLoop(replica, proposeBlank, elected, deposed);
        loop.start();
        return new RunningElection(replica, loop, own != null);
    }
}
