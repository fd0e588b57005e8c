package io.quorate.testgroup;

import io.quorate.api.AbstractTypedStateMachine;
import io.quorate.api.Bytes;
import io.quorate.api.ConsensusError;
import io.quorate.api.ConsensusException;
import io.quorate.api.FeedEvent;
import io.quorate.api.FeedPlace;
import io.quorate.api.NamedQuery;
import io.quorate.api.Position;
import io.quorate.api.Positioned;
import io.quorate.api.ReadMode;
import io.quorate.api.TypedAccess;
import io.quorate.api.TypedGroup;
import io.quorate.api.internal.FutureFailure;
import io.quorate.support.TypedFeed;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Flow;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The {@link TypedGroup} of a test group. It encodes on the caller's thread, and leaves the rest to {@link Calls}. */
final class Client<C, R> implements TypedGroup<C, R> {

    private final Supplier<Calls<C, R>> calls;

    /** @param calls starts the group if it has not started */
    Client(Supplier<Calls<C, R>> calls) {
        this.calls = calls;
    }

    @Override
    public CompletionStage<R> submit(C command) {
        return send(null, command, Positioned::value);
    }

    @Override
    public CompletionStage<R> submit(String key, C command) {
        return send(Objects.requireNonNull(key, "key"), command, Positioned::value);
    }

    @Override
    public CompletionStage<Positioned<R>> submitWithPosition(C command) {
        return send(null, command, result -> result);
    }

    @Override
    public CompletionStage<Positioned<R>> submitWithPosition(String key, C command) {
        return send(Objects.requireNonNull(key, "key"), command, result -> result);
    }

    private <T> CompletionStage<T> send(@Nullable String key, C command, Function<Positioned<R>, T> shape) {
        Calls<C, R> running = calls.get();
        AbstractTypedStateMachine<C, R> codecs = running.codecs();
        Bytes encoded;
        try {
            if (key != null && key.isEmpty()) {
                throw new IllegalArgumentException("an idempotency key must not be empty");
            }
            encoded = Objects.requireNonNull(codecs.encodeCommand(command));
        } catch (RuntimeException e) {
            return refusal(e);
        }
        return running.submit(
                Objects.requireNonNullElse(key, ""),
                encoded,
                applied -> shape.apply(
                        new Positioned<>(applied.value().decode(TypedAccess.resultsOf(codecs)), applied.position())));
    }

    @Override
    public <A extends @Nullable Object, V> CompletionStage<V> query(NamedQuery<A, V> query, A argument) {
        return ask(true, query, argument, (replica, copy) -> replica.query(query, copy));
    }

    @Override
    public <A extends @Nullable Object, V> CompletionStage<Positioned<V>> queryWithPosition(
            ReadMode mode, NamedQuery<A, V> query, A argument) {
        boolean isStale = Objects.requireNonNull(mode, "mode") instanceof ReadMode.Stale;
        return ask(!isStale, query, argument, (replica, copy) -> replica.queryWithPosition(mode, query, copy));
    }

    @Override
    public <A extends @Nullable Object, V> CompletionStage<Positioned<V>> queryAt(
            Position position, NamedQuery<A, V> query, A argument) {
        Objects.requireNonNull(position, "position");
        return ask(false, query, argument, (replica, copy) -> replica.queryAt(position, query, copy));
    }

    private <A extends @Nullable Object, T> CompletionStage<T> ask(
            boolean needsLeader,
            NamedQuery<A, ?> query,
            A argument,
            BiFunction<TypedGroup<C, R>, A, CompletionStage<T>> attempt) {
        // The caller may change the argument before an attempt encodes it.
        A copy;
        try {
            copy = query.arguments().decode(query.arguments().encode(argument));
        } catch (RuntimeException e) {
            return refusal(e);
        }
        return calls.get().query(needsLeader, boot -> attempt.apply(boot.typed(), copy));
    }

    private static <T> CompletionStage<T> refusal(RuntimeException thrown) {
        Throwable cause = FutureFailure.of(thrown);
        return CompletableFuture.failedStage(
                new ConsensusException(new ConsensusError.Invalid(cause.toString()), cause));
    }

    @Override
    public Flow.Publisher<FeedEvent<C, R>> feed(FeedPlace after) {
        Objects.requireNonNull(after, "after");
        return subscriber -> {
            Calls<C, R> running = calls.get();
            AbstractTypedStateMachine<C, R> codecs = running.codecs();
            new TypedFeed<C, R>(
                            encoded -> running.follow(after, encoded),
                            TypedAccess.commandsOf(codecs),
                            TypedAccess.resultsOf(codecs))
                    .subscribe(subscriber);
        };
    }
}
