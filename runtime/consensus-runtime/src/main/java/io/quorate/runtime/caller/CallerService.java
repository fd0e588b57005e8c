package io.quorate.runtime.caller;

import io.quorate.api.AbstractTypedStateMachine;
import io.quorate.api.Bytes;
import io.quorate.api.CommandCheck;
import io.quorate.api.ConsensusEngine;
import io.quorate.api.ConsensusError;
import io.quorate.api.ConsensusException;
import io.quorate.api.EncodedResult;
import io.quorate.api.EngineContext;
import io.quorate.api.EngineStatus;
import io.quorate.api.FeedEvent;
import io.quorate.api.FeedPlace;
import io.quorate.api.NodeId;
import io.quorate.api.PlaceGoneException;
import io.quorate.api.Position;
import io.quorate.api.Positioned;
import io.quorate.api.ReadMode;
import io.quorate.api.ReadResult;
import io.quorate.api.Replica;
import io.quorate.api.StateMachine;
import io.quorate.api.VersionedStateMachine;
import io.quorate.api.internal.FutureFailure;
import io.quorate.runtime.group.ApplicationGroup;
import io.quorate.runtime.host.AnswerRoom;
import io.quorate.runtime.session.CallerCommand;
import io.quorate.runtime.session.ReplicaSessions;
import io.quorate.support.observe.Observers;
import io.quorate.support.session.CallerFailure;
import io.quorate.support.session.ClusterCheck;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.Flow;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * The calls of the client protocol at one replica. It has no state, no threads and no authorization: {@code user} is
 * the name of a caller who may make the call. No method throws or blocks, and each stage fails with a
 * {@link CallerFailure}. Thread-safe.
 *
 * <p>Invariant: a command is sent only after the state machine's own code has accepted its bytes.
 */
public final class CallerService {

    /**
     * A group as one of its replicas knows it.
     *
     * @param addresses of the members' client ports; an empty text where none is known
     */
    public record Members(NodeId self, Optional<NodeId> leader, Map<NodeId, String> addresses) {}

    private final NodeId self;
    private final ConsensusEngine engine;
    private final ReplicaSessions sessions;
    private final StateMachine state;
    private final StateReads reads;
    private final AnswerRoom answers;
    private final Decoding decoding;
    private final LongSupplier random;
    private final ClusterCheck cluster;

    /** @param random returns numbers that callers cannot guess */
    public CallerService(
            EngineContext context,
            ConsensusEngine engine,
            ReplicaSessions sessions,
            StateReads reads,
            AnswerRoom answers,
            Decoding decoding,
            LongSupplier random,
            ClusterCheck cluster) {
        this.cluster = cluster;
        this.self = context.self();
        this.engine = engine;
        this.sessions = sessions;
        this.state = context.stateMachine();
        this.reads = reads;
        this.answers = answers;
        this.decoding = decoding;
        this.random = random;
    }

    /** The service of an application's replica. */
    public static CallerService of(Replica replica, Decoding decoding, LongSupplier random) {
        ApplicationGroup group = ApplicationGroup.of(replica);
        return new CallerService(
                group.group().context(),
                group.group().engine(),
                group.sessions(),
                new StateReads.OfReplica(replica),
                group.answerRoom(),
                decoding,
                random,
                group.clusterCheck());
    }

    /** Makes the address of this replica's client port known. The supplier must not block. */
    public void advertise(Supplier<String> address) {
        sessions.clientAddresses().advertise(address);
    }

    /** Why a call that names this cluster must not be served here; empty if it may. */
    public Optional<CallerFailure> refusalOf(String expected) {
        return cluster.refusal(expected, true).map(own -> CallerFailure.otherCluster(ClusterCheck.message(own), own));
    }

    /** Those of this replica. */
    public Observers observers() {
        return sessions.observers();
    }

    public EngineStatus status() {
        return engine.status();
    }

    public CompletionStage<Members> members() {
        return answer(() -> sessions.clientAddresses().ofMembers().thenApply(this::membersAt));
    }

    private Members membersAt(Map<NodeId, String> addresses) {
        return new Members(self, engine.status().leader(), addresses);
    }

    /**
     * Opens a session, and returns its text.
     *
     * @param timeoutMillis 0 for the default
     */
    public CompletionStage<String> openSession(String user, long timeoutMillis) {
        return answer(() -> sessions.callers().open(user, random.getAsLong(), timeoutMillis));
    }

    public CompletionStage<?> closeSession(String user, String session) {
        return answer(() -> sessions.callers().close(user, session));
    }

    public CompletionStage<?> acknowledge(String user, String session, long sequence) {
        return answer(() -> sessions.callers().acknowledge(user, session, sequence));
    }

    /**
     * Completes once it shows that calls are worth waiting for here: this replica leads, or has caught up with the
     * leader. A leader that is cut off or stalled gives up its role by itself.
     */
    public CompletionStage<?> probe() {
        return answer(() -> engine.status().leading()
                ? CompletableFuture.completedStage(true)
                : engine.read(ReadMode.LINEARIZABLE).thenApply(CallerService::requireServed));
    }

    private static boolean requireServed(ReadResult read) {
        if (read instanceof ReadResult.Refused refused) {
            throw refused.error().asException();
        }
        return true;
    }

    public CompletionStage<Positioned<EncodedResult>> submit(String user, CallerCommand call) {
        return answer(() -> {
            sessions.callers().check(call);
            return decode("command", call.command(), this::accept)
                    .thenCompose(version -> sessions.callers().submit(user, call, version))
                    .thenApply(done -> new Positioned<>(resultOf(done.value()), done.position()));
        });
    }

    /** Lets the state machine check a command, and returns the version that it requires. */
    private int accept(Bytes command) {
        if (state instanceof CommandCheck check) {
            check.checkCommand(command);
        } else if (!(state instanceof AbstractTypedStateMachine<?, ?>)) {
            throw invalid(
                    "the state machine is not typed, so it must implement CommandCheck to take commands from clients");
        }
        if (!(state instanceof VersionedStateMachine versioned)) {
            return 0;
        }
        // A typed state machine decodes the command for this.
        int required = Math.max(0, versioned.requiredVersionOf(command));
        if (required > 0 && versioned.stateMachineVersion() == 0) {
            throw invalid("the command requires a version, but stateMachineVersion() declares none");
        }
        return required;
    }

    /** The result of a command, as the state machine has returned it, or as the feed has it. */
    public EncodedResult resultOf(Bytes applied) {
        return state instanceof AbstractTypedStateMachine<?, ?>
                ? EncodedResult.parse(applied)
                : EncodedResult.value(applied);
    }

    /** Runs a declared query with the freshness of {@code mode}. */
    public CompletionStage<Positioned<EncodedResult>> query(String name, Bytes argument, ReadMode mode, Asker asker) {
        return query(name, argument, asker, query -> reads.read(mode, query));
    }

    /** Runs a declared query once this replica has applied a position. */
    public CompletionStage<Positioned<EncodedResult>> queryAt(String name, Bytes argument, Position at, Asker asker) {
        return query(name, argument, asker, query -> reach(at, asker).thenCompose(ready -> reads.readAt(at, query)));
    }

    /** Waits for a position, but no longer than the caller does. */
    private CompletionStage<?> reach(Position at, Asker asker) {
        CompletableFuture<ReadResult> wait = sessions.positions().await(at).toCompletableFuture();
        asker.departure().thenRun(() -> wait.complete(new ReadResult.Refused(new ConsensusError.Closed())));
        return wait.thenAccept(result -> {
            if (result instanceof ReadResult.Refused refused) {
                throw refused.error().asException();
            }
        });
    }

    private <T> CompletionStage<T> query(
            String name, Bytes argument, Asker asker, Function<Supplier<EncodedResult>, CompletionStage<T>> read) {
        return answer(() -> bind(name, argument)
                .thenCompose(query ->
                        sessions.callers().read(() -> read.apply(() -> answers.run(() -> asker.run(query, answers))))));
    }

    private CompletionStage<Supplier<EncodedResult>> bind(String name, Bytes argument) {
        if (!(state instanceof AbstractTypedStateMachine<?, ?> typed)) {
            throw invalid("only a typed state machine declares queries");
        }
        return decode("argument", argument, bytes -> typed.bindQuery(name, bytes));
    }

    /** Even an {@link Error} only refuses the bytes: nothing has changed yet. */
    private <T> CompletionStage<T> decode(String what, Bytes bytes, Function<Bytes, T> decoder) {
        return decoding.run(bytes.size(), () -> {
            try {
                return sessions.code().get(() -> decoder.apply(bytes));
            } catch (Throwable e) {
                Throwable cause = FutureFailure.of(e);
                throw cause instanceof ConsensusException known && known.error() instanceof ConsensusError.Invalid
                        ? known
                        : invalid("the state machine cannot decode the " + what + ": " + cause);
            }
        });
    }

    /**
     * Subscribes to the feed. Pass its results to {@link #resultOf}, and its error to {@link #failureOf}.
     *
     * @param reader its name in the status
     * @param executor runs the subscriber's methods. It must neither block nor throw
     */
    public void follow(
            FeedPlace after,
            String reader,
            Flow.Subscriber<? super FeedEvent<Bytes, Bytes>> subscriber,
            Executor executor) {
        sessions.subscribe(after, reader, subscriber, executor);
    }

    private <T> CompletionStage<T> answer(Supplier<CompletionStage<T>> call) {
        CompletableFuture<T> result = new CompletableFuture<>();
        try {
            call.get().whenComplete((value, failure) -> {
                if (failure == null) {
                    result.complete(value);
                } else {
                    result.completeExceptionally(failureOf(failure));
                }
            });
        } catch (RuntimeException e) {
            result.completeExceptionally(failureOf(e));
        }
        return result;
    }

    /**
     * What a caller hears of a failure. Some errors say either that a request is wrong, or why this replica has
     * stopped; in that case, another replica may serve it.
     */
    public CallerFailure failureOf(Throwable thrown) {
        if (FutureFailure.of(thrown) instanceof PlaceGoneException gone) {
            return CallerFailure.placeGone(String.valueOf(gone.getMessage()), gone.oldest());
        }
        CallerFailure failure = CallerFailure.of(thrown);
        if (failure.code() != CallerFailure.Code.INVALID && !(failure.error() instanceof ConsensusError.Mismatch)) {
            return failure;
        }
        Optional<ConsensusError> stop =
                sessions.stopReason().or(() -> engine.status().failure());
        return stop.map(why -> CallerFailure.refused(CallerFailure.Code.UNAVAILABLE, why.message()))
                .orElseGet(() -> new CallerFailure(
                        CallerFailure.Code.INVALID, String.valueOf(failure.getMessage()), failure.error(), false));
    }

    private static ConsensusException invalid(String problem) {
        return new ConsensusError.Invalid(problem).asException();
    }
}
