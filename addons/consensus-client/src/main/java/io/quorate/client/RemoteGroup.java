package io.quorate.client;

import com.google.protobuf.ByteString;
import io.quorate.admin.wire.GroupMessages;
import io.quorate.api.Bytes;
import io.quorate.api.Codec;
import io.quorate.api.CommandFailedException;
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
import io.quorate.api.TypedReplica;
import io.quorate.client.group.ClientHost;
import io.quorate.client.group.GroupClient;
import io.quorate.group.v1.QueryReply;
import io.quorate.group.v1.QueryRequest;
import io.quorate.group.v1.SubmitReply;
import io.quorate.support.TypedFeed;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Flow;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A group of replicas in other processes, with the types of its state machine. Its methods are those of
 * {@link TypedReplica}, with the same promises and errors. Get it from a {@link RemoteClient}, and close that.
 * Thread-safe.
 *
 * <p>A command or query that throws at the replicas completes with a {@link CommandFailedException}. A caller without
 * the right to a call gets {@link ConsensusError.Invalid}.
 *
 * @param <C> the type of commands
 * @param <R> the type of results
 */
public final class RemoteGroup<C, R> {

    private final ClientHost host;

    /** Only for the host's loop. */
    private final Supplier<GroupClient> group;

    private final OpenCalls calls;
    private final Codec<C> commands;
    private final Codec<R> results;

    RemoteGroup(ClientHost host, Supplier<GroupClient> group, OpenCalls calls, Codec<C> commands, Codec<R> results) {
        this.host = host;
        this.group = group;
        this.calls = calls;
        this.commands = Objects.requireNonNull(commands, "commands");
        this.results = Objects.requireNonNull(results, "results");
    }

    /**
     * Applies {@code command} exactly once. The client retries it through elections, changes of engine and failures of
     * replicas, until its {@linkplain RemoteClientBuilder#timeout timeout}.
     *
     * <p>The commands that one thread submits to a group through one client are applied in that order. One that fails
     * does not stop the later ones: it takes effect before them, or never. Cancelling the stage's future ends the
     * retries.
     *
     * @return completes with the state machine's result, or with a {@link ConsensusException}. After
     *     {@link ConsensusError.Timeout} or {@link ConsensusError.LeadershipLost}, the command takes effect once or
     *     never; after any other error, never
     */
    public CompletionStage<R> submit(C command) {
        return submit("", command, this::resultOf);
    }

    /**
     * As {@link #submit(Object)}, for a caller who may repeat the call, also in another process. Within the replicas'
     * {@link SubmitLimits#keyLifetime}, a call of the same user with the same key and command gets the first call's
     * result. The same key with another command fails with {@link ConsensusError.Invalid}.
     *
     * @param key an idempotency key of 1 to {@link SubmitLimits#KEY_BYTES_MAX} bytes, such as a UUID
     */
    public CompletionStage<R> submit(String key, C command) {
        return submitOnce(key, command, this::resultOf);
    }

    /** As {@link #submit(Object)}, and also returns the command's position, for {@link #queryAt}. */
    public CompletionStage<Positioned<R>> submitWithPosition(C command) {
        return submit("", command, this::positionedOf);
    }

    /** As {@link #submit(String, Object)}, with a position. A repeated call gets a later one. */
    public CompletionStage<Positioned<R>> submitWithPosition(String key, C command) {
        return submitOnce(key, command, this::positionedOf);
    }

    private <T> CompletionStage<T> submitOnce(String key, C command, Function<SubmitReply, T> decode) {
        int size = Bytes.utf8(key).size();
        return size == 0 || size > SubmitLimits.KEY_BYTES_MAX
                ? CompletableFuture.failedStage(new ConsensusError.Invalid(
                                "an idempotency key has 1 to " + SubmitLimits.KEY_BYTES_MAX + " bytes, not " + size)
                        .asException())
                : submit(key, command, decode);
    }

    private <T> CompletionStage<T> submit(String key, C command, Function<SubmitReply, T> decode) {
        return call(commands, command, decode, (bytes, receiver) -> group.get().submit(key, bytes, receiver));
    }

    private R resultOf(SubmitReply reply) {
        return GroupMessages.resultOf(reply.getResult()).decode(results);
    }

    private Positioned<R> positionedOf(SubmitReply reply) {
        return new Positioned<>(resultOf(reply), Position.parse(reply.getPosition()));
    }

    /**
     * Runs a query that the state machine has declared, on a state that contains every write acknowledged before this
     * call. If you cancel or complete the returned future, or the call times out, the replica drops the query unless it
     * has begun.
     *
     * @return completes with the query's result, or with a {@link ConsensusException}
     */
    public <A extends @Nullable Object, V> CompletionStage<V> query(NamedQuery<A, V> query, A argument) {
        return ask(QueryRequest.newBuilder(), query, argument, reply -> answerOf(reply, query));
    }

    /**
     * As {@link #query}, and also returns the position of exactly the state that the query saw. The {@link #feed} after
     * that position has all that the state lacks.
     */
    public <A extends @Nullable Object, V> CompletionStage<Positioned<V>> queryWithPosition(
            NamedQuery<A, V> query, A argument) {
        return queryWithPosition(ReadMode.LINEARIZABLE, query, argument);
    }

    /**
     * As {@link #queryWithPosition(NamedQuery, Object)}, with the freshness of {@code mode}. A {@link ReadMode.Stale}
     * query runs at the client's first endpoint, unless that has failed. All other modes count as
     * {@link ReadMode#LINEARIZABLE}.
     */
    public <A extends @Nullable Object, V> CompletionStage<Positioned<V>> queryWithPosition(
            ReadMode mode, NamedQuery<A, V> query, A argument) {
        QueryRequest.Builder request = QueryRequest.newBuilder();
        if (Objects.requireNonNull(mode, "mode") instanceof ReadMode.Stale stale) {
            request.setStaleMillis(stale.bound().toMillis());
        }
        return askWithPosition(request, query, argument);
    }

    /**
     * Runs a query on a state that contains {@code position}, at the client's first endpoint unless that has failed. It
     * needs no leader, and no message between the replicas. A position of another group, or from before a restore, is
     * refused as {@link ConsensusError.Invalid}.
     */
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
        return call(query.arguments(), argument, decode, (bytes, call) -> {
            Runnable withdraw = group.get().query(request.setArgument(bytes), call);
            call.result().whenComplete((value, failure) -> withdraw.run());
        });
    }

    /** Encodes a value on this thread, and starts a call with it on the loop. */
    private <V extends @Nullable Object, A, T> CompletionStage<T> call(
            Codec<V> codec, V value, Function<A, T> decode, BiConsumer<ByteString, RemoteCall<A, T>> start) {
        Bytes encoded;
        try {
            encoded = Objects.requireNonNull(codec.encode(value));
        } catch (Exception e) {
            return CompletableFuture.failedStage(new ConsensusException(new ConsensusError.Invalid(e.toString()), e));
        }
        ConsensusError refusal = calls.add(encoded.size());
        if (refusal != null) {
            return CompletableFuture.failedStage(refusal.asException());
        }
        // Copied only now, since what is too large may not fit into the heap twice.
        ByteString bytes = GroupMessages.toMessage(encoded);
        RemoteCall<A, T> call = new RemoteCall<>(host, calls, bytes.size(), decode, new CompletableFuture<>());
        host.execute(() -> start.accept(bytes, call));
        return call.result();
    }

    private static <V> V answerOf(QueryReply reply, NamedQuery<?, V> query) {
        return GroupMessages.resultOf(reply.getResult()).decodeAnswer(query.results());
    }

    /**
     * The commands and timers that take effect after a place, in order and each once, as {@link TypedReplica#feed} has
     * them. If its replica fails or lacks the next event, the feed resumes at another. It fetches only a little more
     * than its subscriber has requested.
     *
     * <p>The feed never completes, and never skips an event. It ends with a {@link PlaceGoneException} if a replica
     * lacks the next event, and no other serves it within the client's timeout; with {@link ConsensusError.Timeout} if
     * none has served it for the client's timeout, after which you can subscribe again at the last place; and with
     * another {@link ConsensusException} if it is refused, or the client is closed.
     */
    public Flow.Publisher<FeedEvent<C, R>> feed(FeedPlace after) {
        Objects.requireNonNull(after, "after");
        return new TypedFeed<>(
                subscriber -> new RemoteSubscription(host, subscriber).start(group, after), commands, results);
    }
}
