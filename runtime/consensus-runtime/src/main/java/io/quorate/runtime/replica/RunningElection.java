package io.quorate.runtime.replica;

import io.quorate.api.Election;
import io.quorate.api.NodeId;
import io.quorate.api.Replica;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;

/** An {@link ElectionLoop}, and the replica that it may own. */
final class RunningElection extends Election {

    private final RunningReplica replica;
    private final ElectionLoop loop;
    private final boolean ownsReplica;
    private final AtomicBoolean isClosed = new AtomicBoolean();

    RunningElection(RunningReplica replica, ElectionLoop loop, boolean ownsReplica) {
        this.replica = replica;
        this.loop = loop;
        this.ownsReplica = ownsReplica;
    }

    @Override
    public Optional<NodeId> leader() {
        return replica.engine().status().leader();
    }

    @Override
    public OptionalLong token() {
        return loop.token();
    }

    @Override
    public CompletionStage<Boolean> resign() {
        return loop.resign();
    }

    @Override
    public CompletionStage<Void> ended() {
        return loop.ended()
                .thenCompose(done -> replica.failure()
                        .map(why -> CompletableFuture.<Void>failedStage(why.asException()))
                        .orElseGet(() -> CompletableFuture.completedStage(null)));
    }

    @Override
    public Replica replica() {
        return replica;
    }

    @Override
    public void close() {
        // A replica that this election has created transfers leadership by itself when it closes.
        loop.stop(ownsReplica ? replica::close : this::handOverOnce);
    }

    private void handOverOnce() {
        if (!isClosed.getAndSet(true)) {
            loop.handOver();
        }
    }
}
