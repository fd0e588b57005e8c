package io.quorate.bench.engine;

import com.google.common.io.Closer;
import io.quorate.api.Bytes;
import io.quorate.api.ClusterId;
import io.quorate.api.ConsensusError;
import io.quorate.api.ConsensusException;
import io.quorate.api.NodeId;
import io.quorate.api.ProposalResult;
import io.quorate.api.Providers;
import io.quorate.api.ReadMode;
import io.quorate.api.ReadResult;
import io.quorate.api.Settings;
import io.quorate.api.StorageContext;
import io.quorate.api.StorageProvider;
import io.quorate.api.support.FutureFailure;
import io.quorate.bench.cluster.NodeStatus;
import io.quorate.bench.load.Outcome;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;

/** A replica in this JVM. */
record LocalReplica(NodeId id, io.quorate.api.Replica replica) implements Replica {

    /** Starts a replica. The closer stops it and deletes its data. */
    static LocalReplica start(ReplicaConfig config, NodeId id, Closer closer) {
        StorageProvider storages = Providers.storages().named(config.storage());
        Path folder = config.directory().resolve("node-" + id);
        StorageContext context =
                new StorageContext(
                        new ClusterId(config.cluster()),
                        id,
                        config.engine(),
                        folder,
                        Settings.defaults(storages));
        closer.register(() -> storages.destroy(context));
        LocalReplica local =
                new LocalReplica(
                        id,
                        io.quorate.api.Replica.builder(
                                        id, config.members(), folder, config.newStateMachine())
                                .cluster(config.cluster())
                                .engine(config.engine())
                                .transport(config.transport())
                                .storage(config.storage())
                                .start());
        closer.register(local.replica::close);
        // Stopping the engine first skips the transfer of leadership, which a benchmark does not
        // need.
        closer.register(local.replica.engine()::close);
        return local;
    }

    @Override
    public CompletableFuture<NodeStatus> status() {
        return CompletableFuture.completedFuture(NodeStatus.of(replica.engine()));
    }

    @Override
    public CompletableFuture<Outcome> propose(Bytes command) {
        CompletableFuture<Outcome> outcome = new CompletableFuture<>();
        replica.propose(command).thenAccept(result -> outcome.complete(outcome(result)));
        return outcome;
    }

    @Override
    public CompletableFuture<Outcome> submit(Bytes command) {
        CompletableFuture<Outcome> outcome = new CompletableFuture<>();
        replica.submit(command)
                .whenComplete(
                        (result, failure) ->
                                outcome.complete(
                                        failure == null ? Outcome.DONE : outcome(failure)));
        return outcome;
    }

    @Override
    public CompletableFuture<Outcome> read() {
        CompletableFuture<Outcome> outcome = new CompletableFuture<>();
        replica.engine()
                .read(ReadMode.LINEARIZABLE)
                .thenAccept(result -> outcome.complete(outcome(result)));
        return outcome;
    }

    static Outcome outcome(Throwable failure) {
        Throwable cause = FutureFailure.of(failure);
        return cause instanceof ConsensusException e
                        && e.error() instanceof ConsensusError.Overloaded
                ? Outcome.refused(failure.toString())
                : Outcome.unknown(failure.toString());
    }

    private static Outcome outcome(ProposalResult result) {
        if (result instanceof ProposalResult.Decided) {
            return Outcome.DONE;
        }
        return result instanceof ProposalResult.Refused
                ? Outcome.refused(result.toString())
                : Outcome.unknown(result.toString());
    }

    private static Outcome outcome(ReadResult result) {
        return result instanceof ReadResult.Ready
                ? Outcome.DONE
                : Outcome.refused(result.toString());
    }
}
