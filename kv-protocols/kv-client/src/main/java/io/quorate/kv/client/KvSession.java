package io.quorate.kv.client;

import io.quorate.api.Bytes;
import io.quorate.api.internal.FutureFailure;
import io.quorate.calls.SequenceNumbers;
import io.quorate.kv.KvCommand;
import io.quorate.kv.KvErrorCode;
import io.quorate.kv.KvOperation;
import io.quorate.kv.OutcomeUnknownException;
import io.quorate.kv.ProgramCall;
import io.quorate.kv.SessionCall;
import io.quorate.kv.Transaction;
import io.quorate.kv.program.TimeToLive;
import io.quorate.kv.protocol.KvMethod;
import io.quorate.kv.v1.WriteReply;
import io.quorate.kv.v1.WriteRequest;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A sequence of writes that take effect exactly once, even if the client has to resend them: the servers deduplicate
 * them by sequence number. So a write with an unknown outcome, for example because its node crashed, is retried until
 * it gets an answer or the client's timeout expires.
 *
 * <p>The first command registers the session at the servers; it is registered again if it has expired. A command
 * completes with
 *
 * <ul>
 *   <li>the version at which it took effect;
 *   <li>a {@link KvClientException}: it had no effect, and never will. {@link KvClientException#isSessionExpired} is
 *       true if the session expired twice during the command;
 *   <li>an {@link OutcomeUnknownException}: the timeout or the session expired, and an earlier attempt may have taken
 *       effect.
 * </ul>
 *
 * <p>For example, to store each order exactly once:
 *
 * <pre>{@code
 * try (KvSession session = client.session()) {
 *     for (KvEntry order : orders) {
 *         versions.add(session.put("default", order.key(), order.value()).join());
 *     }
 * }
 * }</pre>
 *
 * <p>Thread-safe; only {@link #close} blocks. A new command is held back while the oldest unanswered command is
 * {@link SessionCall#SEQUENCES_OPEN_MAX} or more sequence numbers behind it.
 */
public final class KvSession implements AutoCloseable {

    private static final long CLOSE_SECONDS_MAX = 1;

    /** A session that the servers have registered. */
    private static final class Registered {
        final CompletableFuture<Long> id;
        final SequenceNumbers numbers = new SequenceNumbers(SessionCall.SEQUENCES_OPEN_MAX);

        Registered(CompletableFuture<Long> id) {
            this.id = id;
        }
    }

    private final Calls calls;
    private final long timeoutMillis;
    private @Nullable Registered current;
    private boolean closed;

    KvSession(Calls calls, Duration sessionTimeout) {
        long millis = sessionTimeout.toMillis();
        if (millis < KvCommand.LEASE_MILLIS_MIN || millis > KvCommand.LEASE_MILLIS_MAX) {
            throw new IllegalArgumentException("a lease of "
                    + millis
                    + " ms is not within "
                    + KvCommand.LEASE_MILLIS_MIN
                    + " and "
                    + KvCommand.LEASE_MILLIS_MAX);
        }
        this.calls = calls;
        this.timeoutMillis = millis;
    }

    /** Sets a key. Completes with the version of the write. */
    public CompletableFuture<Long> put(String columnFamily, Bytes key, Bytes value) {
        return write(new KvOperation.Put(columnFamily, key, value));
    }

    /** Like {@link KvClient#put(String, Bytes, Bytes, Duration)}, but exactly once. */
    public CompletableFuture<Long> put(String columnFamily, Bytes key, Bytes value, Duration timeToLive) {
        return run(TimeToLive.put(columnFamily, key, value, timeToLive.toMillis()), WriteReply::getVersion);
    }

    /** Deletes a key, if it exists. Completes with the version of the write. */
    public CompletableFuture<Long> delete(String columnFamily, Bytes key) {
        return write(new KvOperation.Delete(columnFamily, key));
    }

    /** Executes any write operation. Completes with the version of the write. */
    public CompletableFuture<Long> write(KvOperation operation) {
        return execute(new KvCommand.Write(operation));
    }

    /** Like {@link KvClient#commit}, but exactly once. */
    public CompletableFuture<Long> commit(Transaction transaction) {
        return execute(new KvCommand.Commit(transaction));
    }

    /** Runs a program. Completes with its reply. */
    public CompletableFuture<Bytes> call(ProgramCall call) {
        return run(call, reply -> Requests.bytes(reply.getReply()));
    }

    private <T> CompletableFuture<T> run(ProgramCall call, Function<WriteReply, T> result) {
        return start(sessionCall -> Requests.of(call, sessionCall), result);
    }

    private CompletableFuture<Long> execute(KvCommand.Action action) {
        return start(sessionCall -> Requests.of(action, sessionCall), WriteReply::getVersion);
    }

    private <T> CompletableFuture<T> start(
            Function<Optional<SessionCall>, WriteRequest> command, Function<WriteReply, T> result) {
        return Caller.of(
                caller -> execute(caller, command, calls.deadline(), true).thenApply(result));
    }

    private CompletableFuture<WriteReply> execute(
            Caller caller, Function<Optional<SessionCall>, WriteRequest> command, long deadline, boolean mayRenew) {
        Registered session;
        synchronized (this) {
            if (closed) {
                return CompletableFuture.failedFuture(
                        new KvClientException(KvErrorCode.CLOSED, "the session is closed"));
            }
            if (current == null) {
                current = new Registered(open(deadline));
            }
            session = current;
        }
        return session.id
                .whenComplete((id, failure) -> forgetIf(failure != null, session))
                .thenCompose(id -> session.numbers.next())
                .thenCompose(number -> send(caller, command, session, number, deadline))
                .handle((reply, failure) -> {
                    if (!isExpired(failure)) {
                        return outcome(reply, failure);
                    }
                    forgetIf(true, session);
                    return mayRenew ? execute(caller, command, deadline, false) : outcome(reply, failure);
                })
                .thenCompose(outcome -> outcome);
    }

    private static CompletableFuture<WriteReply> outcome(WriteReply reply, @Nullable Throwable failure) {
        return failure == null
                ? CompletableFuture.completedFuture(reply)
                : CompletableFuture.failedFuture(FutureFailure.of(failure));
    }

    private static boolean isExpired(@Nullable Throwable failure) {
        Throwable cause = failure == null ? null : FutureFailure.of(failure);
        return cause instanceof KvClientException error && error.isSessionExpired();
    }

    /** Drops a registration that has failed or expired, so that the next command registers again. */
    private synchronized void forgetIf(boolean invalid, Registered session) {
        if (invalid && current == session) {
            current = null;
        }
    }

    /** Registers a session. Repeating this is harmless: a duplicate session is never used, and expires. */
    private CompletableFuture<Long> open(long deadline) {
        WriteRequest request = Requests.of(new KvCommand.OpenSession(timeoutMillis), Optional.empty());
        return calls.writeIdempotent(KvMethod.WRITE, request, deadline)
                .thenApply(WriteReply::getVersion)
                .exceptionally(failure -> {
                    throw new CompletionException(notOpened(FutureFailure.of(failure)));
                });
    }

    private static KvClientException notOpened(Throwable failure) {
        String message = "no session was opened: " + failure.getMessage();
        return failure instanceof KvClientException error
                ? new KvClientException(error.code(), message, error.isUnanswered())
                : new KvClientException(KvErrorCode.UNAVAILABLE, message, true);
    }

    private CompletableFuture<WriteReply> send(
            Caller caller,
            Function<Optional<SessionCall>, WriteRequest> command,
            Registered session,
            long number,
            long deadline) {
        SessionCall sessionCall = new SessionCall(session.id.join(), number, session.numbers.acknowledged());
        WriteRequest request;
        try {
            request = command.apply(Optional.of(sessionCall));
        } catch (RuntimeException e) {
            session.numbers.end(number);
            throw e;
        }
        return caller.step(() -> calls.writeIdempotent(KvMethod.WRITE, request, deadline))
                .whenComplete((reply, failure) -> session.numbers.end(number));
    }

    /**
     * Closes the session, so that the servers can drop it before it expires. Call this when no command is in flight,
     * since the outcome of such a command may stay unknown. Waits at most a second for the servers.
     */
    @Override
    public void close() {
        Registered session;
        synchronized (this) {
            closed = true;
            session = current;
            current = null;
        }
        if (session == null) {
            return;
        }
        try {
            session.id.thenCompose(this::end).get(CLOSE_SECONDS_MAX, TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (ExecutionException | TimeoutException e) {
            // The session will expire by itself.
            return;
        }
    }

    private CompletableFuture<WriteReply> end(long id) {
        WriteRequest request = Requests.of(new KvCommand.EndSession(id), Optional.empty());
        return calls.writeIdempotent(KvMethod.WRITE, request, calls.deadline());
    }
}
