package io.quorate.client;

import com.google.protobuf.ByteString;
import io.quorate.admin.wire.GroupMessages;
import io.quorate.api.Bytes;
import io.quorate.api.Codec;
import io.quorate.api.ConsensusError;
import io.quorate.api.ConsensusException;
import io.quorate.api.FeedEvent;
import io.quorate.api.FeedPlace;
import io.quorate.api.NamedQuery;
import io.quorate.api.PlaceGoneException;
import io.quorate.api.Position;
import io.quorate.api.Positioned;
import io.quorate.api.ReadMode;
import io.quorate.api.SubmitLimits;
import io.quorate.api.TypedGroup;
import io.quorate.client.group.ClientHost;
import io.quorate.client.group.GroupClient;
import io.quorate.group.v1.QueryReply;
import io.quorate.group.v1.QueryRequest;
import io.quorate.group.v1.SubmitReply;
import io.quorate.support.TypedFeed;
import io.quorate.support.observe.ObservedKind;
import io.quorate.support.observe.Observers;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Flow;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A group of replicas in other processes, with the types of its state machine. Get it from a {@link RemoteClient}, and
 * close that.
 *
 * <p>Calls move to another replica when one fails, until the client's {@linkplain RemoteClientBuilder#timeout timeout}.
 * Stale queries, queries at a position and the feed go to the client's first endpoint, unless that has failed.
 *
 * @param <C> the type of commands
 * @param <R> the type of results
 */
public final class RemoteGroup<C, R> implements TypedGroup<C, R> {

    private final ClientHost host;

    /** Only for the host's loop. */
    private final Supplier<GroupClient> group;

    private final OpenCalls calls;
    private final Observers observers;
    private final Codec<C> commands;
    private final Codec<R> results;

    RemoteGroup(
            ClientHost host,
            Supplier<GroupClient> group,
            OpenCalls calls,
            Observers observers,
            Codec<C> commands,
            Codec<R> results) {
        this.observers = observers;
        this.host = host;
        this.group = group;
        this.calls = calls;
        this.commands = Objects.requireNonNull(commands, "commands");
        this.results = Objects.requireNonNull(results, "results");
    }

    @Override
    public CompletionStage<R> submit(C command) {
        return submit("", command, this::resultOf);
    }

    @Override
    public CompletionStage<R> submit(String key, C command) {
        return submitOnce(key, command, this::resultOf);
    }

    @Override
    public CompletionStage<Positioned<R>> submitWithPosition(C command) {
        return submit("", command, this::positionedOf);
    }

    @Override
    public CompletionStage<Positioned<R>> submitWithPosition(String key, C command) {
        return submitOnce(key, command, this::positionedOf);
    }

    private <T> CompletionStage<T> submitOnce(String key, C command, Function<SubmitReply, T> decode) {
        int size = Bytes.utf8(key).size();
        return size == 0 || size > SubmitLimits.KEY_BYTES_MAX
                ? refuse(
                        ObservedKind.CLIENT_SUBMIT,
                        new ConsensusError.Invalid("an idempotency key has 1 to " + SubmitLimits.KEY_BYTES_MAX
                                        + " bytes, not " + size)
                                .asException())
                : submit(key, command, decode);
    }

    private <T> CompletionStage<T> submit(String key, C command, Function<SubmitReply, T> decode) {
        return send(
                ObservedKind.CLIENT_SUBMIT,
                commands,
                command,
                decode,
                (bytes, receiver) -> group.get().submit(key, bytes, receiver));
    }

    private R resultOf(SubmitReply reply) {
        return GroupMessages.resultOf(reply.getResult()).decode(results);
    }

    private Positioned<R> positionedOf(SubmitReply reply) {
        return new Positioned<>(resultOf(reply), Position.parse(reply.getPosition()));
    }

    @Override
    public <A extends @Nullable Object, V> CompletionStage<V> query(NamedQuery<A, V> query, A argument) {
        return ask(QueryRequest.newBuilder(), query, argument, reply -> answerOf(reply, query));
    }

    @Override
    public <A extends @Nullable Object, V> CompletionStage<Positioned<V>> queryWithPosition(
            ReadMode mode, NamedQuery<A, V> query, A argument) {
        QueryRequest.Builder request = QueryRequest.newBuilder();
        if (Objects.requireNonNull(mode, "mode") instanceof ReadMode.Stale stale) {
            request.setStaleMillis(stale.bound().toMillis());
        }
        return askWithPosition(request, query, argument);
    }

    @Override
    public <A extends @Nullable Object, V> CompletionStage<Positioned<V>> queryAt(
            Position position, NamedQuery<A, V> query, A argument) {
        return askWithPosition(QueryRequest.newBuilder().setAtLeast(position.toString()), query, argument);
    }

    private <A extends @Nullable Object, V> CompletionStage<Positioned<V>> askWithPosition(
            QueryRequest.Builder request, NamedQuery<A, V> query, A argument) {
        return ask(
                request,
                query,
                argument,
                reply -> new Positioned<>(answerOf(reply, query), Position.parse(reply.getPosition())));
    }

    private <A extends @Nullable Object, T> CompletionStage<T> ask(
            QueryRequest.Builder request, NamedQuery<A, ?> query, A argument, Function<QueryReply, T> decode) {
        request.setName(query.name());
        return send(ObservedKind.CLIENT_QUERY, query.arguments(), argument, decode, (bytes, call) -> {
            Runnable withdraw = group.get().query(request.setArgument(bytes), call);
            call.result().whenComplete((value, failure) -> withdraw.run());
        });
    }

    /** Encodes a value on this thread, and starts a call with it on the loop. */
    private <V extends @Nullable Object, A, T> CompletionStage<T> send(
            ObservedKind kind,
            Codec<V> codec,
            V value,
            Function<A, T> decode,
            BiConsumer<ByteString, RemoteCall<A, T>> start) {
        Bytes encoded;
        try {
            encoded = Objects.requireNonNull(codec.encode(value));
        } catch (Exception e) {
            return refuse(kind, new ConsensusException(new ConsensusError.Invalid(e.toString()), e));
        }
        ConsensusError refusal = calls.add(encoded.size());
        if (refusal != null) {
            return refuse(kind, refusal.asException());
        }
        // Copied only now, since what is too large may not fit into the heap twice.
        ByteString bytes = GroupMessages.toMessage(encoded);
        RemoteCall<A, T> call =
                new RemoteCall<>(host, calls, bytes.size(), decode, new CompletableFuture<>(), observers.begin(kind));
        host.execute(() -> start.accept(bytes, call));
        return call.result();
    }

    private <T> CompletionStage<T> refuse(ObservedKind kind, ConsensusException refusal) {
        observers.refuse(kind, refusal);
        return CompletableFuture.failedStage(refusal);
    }

    private static <V> V answerOf(QueryReply reply, NamedQuery<?, V> query) {
        return GroupMessages.resultOf(reply.getResult()).decodeAnswer(query.results());
    }

    /**
     * {@inheritDoc}
     *
     * <p>If its replica fails or lacks the next event, the feed resumes at another. It fetches only a little more than
     * its subscriber has requested. It ends with a {@link PlaceGoneException} if a replica lacks the next event, and no
     * other serves it within the client's timeout; and with {@link ConsensusError.Timeout} if none has served it for
     * that long, after which you can subscribe again at the last place, as {@link #follow} does.
     */
    @Override
    public Flow.Publisher<FeedEvent<C, R>> feed(FeedPlace after) {
        Objects.requireNonNull(after, "after");
        return new TypedFeed<>(
                subscriber -> new RemoteSubscription(host, subscriber).start(group, after), commands, results);
    }
}
