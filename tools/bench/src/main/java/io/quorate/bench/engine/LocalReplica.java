package io.quorate.bench.engine;

import com.google.common.io.Closer;
import io.quorate.api.AbstractTypedStateMachine;
import io.quorate.api.Bytes;
import io.quorate.api.ClusterId;
import io.quorate.api.CommandFailedException;
import io.quorate.api.ConsensusError;
import io.quorate.api.ConsensusException;
import io.quorate.api.NodeId;
import io.quorate.api.ProposalResult;
import io.quorate.api.Providers;
import io.quorate.api.ReadMode;
import io.quorate.api.Settings;
import io.quorate.api.StateMachine;
import io.quorate.api.StorageContext;
import io.quorate.api.StorageProvider;
import io.quorate.api.TypedReplica;
import io.quorate.api.internal.FutureFailure;
import io.quorate.bench.cluster.ReportedStatus;
import io.quorate.bench.link.RoutedTransport;
import io.quorate.bench.load.Outcome;
import io.quorate.bench.load.Threads;
import io.quorate.bench.setup.Section;
import io.quorate.bench.throughput.Agreement;
import io.quorate.bench.throughput.Combination;
import io.quorate.bench.throughput.LeaderFailure;
import io.quorate.cli.command.CommandRunner;
import java.io.IOException;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** A replica in this JVM. */
final class LocalReplica implements EngineNode {

    private final NodeId id;
    private final StateMachine machine;
    private final io.quorate.api.Replica replica;

    /** Null for the user's state machine, whose commands arrive encoded. */
    private final @Nullable TypedReplica<Bytes, Bytes> typed;

    private final ReadMode readMode;
    private volatile @Nullable RoutedTransport transport;

    /** Starts a replica. The closer stops it and deletes its data. */
    LocalReplica(ReplicaConfig config, Closer closer) throws IOException {
        Combination parts = config.parts();
        StorageProvider storages = Providers.storages().named(parts.storage());
        StorageContext context = new StorageContext(
                new ClusterId(config.cluster()),
                config.id(),
                parts.engine(),
                config.path(""),
                Settings.defaults(storages));
        closer.register(() -> storages.destroy(context));
        this.id = config.id();
        this.machine = config.newStateMachine(closer);
        this.replica = start(config);
        closer.register(replica::close);
        // Stopping the engine first skips the transfer of leadership, which a benchmark does not
        // need.
        closer.register(replica.engine()::close);
        this.typed = machine instanceof EchoMachine echo ? replica.typed(echo) : null;
        this.readMode = parts.variant().readMode();
        // The folders of a run are new, so it need not wait for the calls of an earlier group.
        replica.found();
        long syncNanos = config.syncNanos();
        if (syncNanos > 0) {
            replica.timeSyncs(taken -> Threads.parkUntil(System.nanoTime() + syncNanos - taken));
        }
    }

    private io.quorate.api.Replica start(ReplicaConfig config) {
        Combination parts = config.parts();
        return io.quorate.api.Replica.builder(id, config.members(), config.path(""), machine)
                .cluster(config.cluster())
                .engine(parts.engine(), config.settingsOf(Section.ofEngine(parts.engine())))
                .transport(parts.transport(), config.settingsOf(Section.ofTransport(parts.transport())))
                .storage(parts.storage(), config.settingsOf(Section.ofStorage(parts.storage())))
                .limits(ReplicaConfig.limitsOf(parts))
                .transportFactory((provider, context) -> {
                    RoutedTransport routed = new RoutedTransport(provider, context, config.routes());
                    transport = routed;
                    return routed;
                })
                .start();
    }

    @Override
    public NodeId id() {
        return id;
    }

    @Override
    public CompletableFuture<ReportedStatus> status() {
        return CompletableFuture.completedFuture(ReportedStatus.of(replica));
    }

    @Override
    public CompletableFuture<Outcome> propose(Bytes command) {
        CompletableFuture<Outcome> outcome = new CompletableFuture<>();
        replica.propose(command).thenAccept(result -> outcome.complete(outcome(result)));
        return outcome;
    }

    @Override
    public CompletableFuture<Outcome> submit(Bytes command) {
        return typed == null
                ? outcome(replica.submit(command), this::applied)
                : outcome(typed.submit(command), result -> Outcome.DONE);
    }

    @Override
    public CompletableFuture<Outcome> read() {
        CompletableFuture<Outcome> outcome = new CompletableFuture<>();
        replica.read(readMode, () -> Outcome.DONE)
                .whenComplete((done, failure) ->
                        outcome.complete(failure == null ? done : Outcome.refused(failure.toString())));
        return outcome;
    }

    @Override
    public CompletableFuture<Outcome> handOverToFirst() {
        return replica.engine()
                .transferLeadership(NodeId.of(1))
                .handle((done, failure) -> failure == null ? Outcome.DONE : outcome(failure))
                .toCompletableFuture();
    }

    @Override
    public CompletableFuture<Agreement> compareStates(int failed) {
        return replica.admin()
                .digest()
                .handle((comparison, failure) -> failure == null
                        ? Agreement.of(comparison.members().stream()
                                .filter(each -> each.node().value() != failed)
                                .toList())
                        : new Agreement(Agreement.Verdict.NOT_COMPARED, CommandRunner.message(failure)))
                .toCompletableFuture();
    }

    @Override
    public void fail(LeaderFailure failure) {
        RoutedTransport routed = Objects.requireNonNull(transport);
        routed.silence();
        if (failure == LeaderFailure.PROCESS) {
            routed.close();
            replica.engine().close();
        }
    }

    /** Decodes the result, as an application does. */
    private Outcome applied(Bytes result) {
        try {
            if (machine instanceof AbstractTypedStateMachine<?, ?> decoder) {
                decoder.decodeResult(result);
            }
            return Outcome.DONE;
        } catch (CommandFailedException e) {
            return Outcome.REJECTED;
        } catch (RuntimeException e) {
            return Outcome.unknown(e.toString());
        }
    }

    private static CompletableFuture<Outcome> outcome(
            CompletionStage<Bytes> submitted, Function<Bytes, Outcome> ofResult) {
        CompletableFuture<Outcome> outcome = new CompletableFuture<>();
        submitted.whenComplete(
                (result, failure) -> outcome.complete(failure == null ? ofResult.apply(result) : outcome(failure)));
        return outcome;
    }

    static Outcome outcome(Throwable failure) {
        Throwable cause = FutureFailure.of(failure);
        return cause instanceof ConsensusException e && e.error() instanceof ConsensusError.Overloaded
                ? Outcome.refused(failure.toString())
                : Outcome.unknown(failure.toString());
    }

    private Outcome outcome(ProposalResult result) {
        if (result instanceof ProposalResult.Decided decided) {
            return applied(decided.result());
        }
        return result instanceof ProposalResult.Refused
                ? Outcome.refused(result.toString())
                : Outcome.unknown(result.toString());
    }
}
