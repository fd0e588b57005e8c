package io.quorate.runtime.session;

import io.quorate.api.Bytes;
import io.quorate.api.ConsensusError;
import io.quorate.api.EngineLimits;
import io.quorate.api.Position;
import io.quorate.api.Positioned;
import io.quorate.api.ReadResult;
import io.quorate.api.SubmitLimits;
import io.quorate.api.internal.FutureFailure;
import io.quorate.runtime.admission.AdmissionQueue;
import io.quorate.runtime.session.CallerAttempts.Applied;
import io.quorate.support.session.CallerFailure;
import io.quorate.support.session.SessionTable;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Turns the requests of remote callers into session commands. Its methods throw, or fail, with what
 * {@link CallerFailure#of(Throwable)} takes. Thread-safe. Internal.
 *
 * <p>Invariant: a caller chooses only the command, and numbers that were checked here. The time, the limits and the
 * {@link CallerIds} are this replica's.
 *
 * @hidden
 */
public final class CallerRelay {

    private static final long TIMEOUT_MILLIS_MIN = 10_000;
    private static final long TIMEOUT_MILLIS_USUAL = 300_000;
    private static final long TIMEOUT_MILLIS_MAX = 3_600_000;
    private static final long SEQUENCE_MAX = 1L << 62;

    private final ReplicaSessions replica;
    private final CallerSessions table;
    private final Route route;
    private final Versioning versioning;
    private final CallerSupport support;
    private final CallerAttempts attempts;
    private final AdmissionQueue<Applied> queue;
    private final CallerShare queries;
    private final CallerShare sessionless;
    private final SessionTickets tickets = new SessionTickets();
    private final CallerOrder order = new CallerOrder();
    private final AtomicBoolean isClosingExcess = new AtomicBoolean();
    private volatile boolean knowsHistory;

    CallerRelay(
            ReplicaSessions replica,
            CallerSessions table,
            Route route,
            Versioning versioning,
            CallerSupport support,
            CallerAttempts attempts,
            AdmissionQueue<Applied> queue,
            EngineLimits limits) {
        this.replica = replica;
        this.table = table;
        this.route = route;
        this.versioning = versioning;
        this.support = support;
        this.attempts = attempts;
        this.queue = queue;
        this.queries = new CallerShare("clients' queries", limits.pendingReadsMax(), Long.MAX_VALUE);
        this.sessionless = new CallerShare(
                "clients' commands without a session", limits.pendingProposalsMax(), limits.pendingBytesMax());
    }

    CallerAttempts attempts() {
        return attempts;
    }

    /** Starts a read, unless callers have their share of those that may wait. */
    public <T> CompletionStage<T> read(Supplier<CompletionStage<T>> read) {
        return queries.run(0, read);
    }

    /**
     * Opens a session, and returns the text by which this user names it.
     *
     * @param nonce a random number that other users cannot guess
     * @param timeoutMillis 0 for the default
     */
    public CompletionStage<String> open(String user, long nonce, long timeoutMillis) {
        long timeout = timeoutMillis == 0 ? TIMEOUT_MILLIS_USUAL : timeoutMillis;
        if (timeout < TIMEOUT_MILLIS_MIN || timeout > TIMEOUT_MILLIS_MAX) {
            throw invalid(
                    "a session's timeout is from %d to %d ms, not %s",
                    TIMEOUT_MILLIS_MIN, TIMEOUT_MILLIS_MAX, Long.toUnsignedString(timeout));
        }
        check(null, Bytes.EMPTY);
        long tag = CallerIds.tag(user, nonce);
        Function<Route.View, Bytes> open = view -> new SessionCommand.OpenForCaller(
                        view.timestamp().orElseThrow(),
                        route.sessionTimeoutMillis(timeout) + view.possibleJumpMillis(),
                        tag)
                .encode();
        return admit(tag, true, 0, () -> attempts.send(tag, 0, 0, open)).thenApply(applied -> {
            if (applied.outcome().kind() != Outcome.Kind.OPENED) {
                throw new ConsensusError.Overloaded("the number of clients' sessions", SessionTable.SESSIONS_MAX)
                        .asException();
            }
            return SessionTickets.of(nonce, applied.position());
        });
    }

    public CompletionStage<?> close(String user, String ticket) {
        long session = tickets.sessionOf(user, ticket);
        check(null, Bytes.EMPTY);
        return admit(session, false, 0, () -> sendClose(session)).handle((closed, failure) -> {
            if (failure != null && CallerFailure.of(failure).code() != CallerFailure.Code.SESSION_EXPIRED) {
                throw FutureFailure.unchecked(failure);
            }
            return true;
        });
    }

    /** Lets the group forget a session's results up to a number. */
    public CompletionStage<?> acknowledge(String user, String ticket, long sequence) {
        long session = tickets.sessionOf(user, ticket);
        if (sequence < 1 || sequence > SEQUENCE_MAX) {
            throw invalid("acknowledged is from 1 to %d, not %s", SEQUENCE_MAX, Long.toUnsignedString(sequence));
        }
        check(null, Bytes.EMPTY);
        return sendAcknowledgement(session, sequence);
    }

    /** It bypasses the queue, since the commands there may wait for the room that it makes. */
    private CompletionStage<Applied> sendAcknowledgement(long session, long sequence) {
        Function<Route.View, Bytes> encoder =
                view -> SessionCommand.Call.acknowledgement(view.timestamp().orElseThrow(), session, sequence)
                        .encode();
        return whenSupported(false, () -> attempts.send(session, sequence, 0, encoder));
    }

    private CompletionStage<Applied> sendClose(long session) {
        return attempts.send(session, 0, 0, view -> new SessionCommand.CloseForCaller(session).encode());
    }

    /** Refuses a command for its numbers or its size, before the application's codec sees it. */
    public void check(CallerCommand call) {
        if (call.session().isEmpty()) {
            if (call.sequence() != 0 || call.acknowledged() != 0 || call.isOrdered()) {
                throw invalid("sequence, acknowledged and ordered need a session");
            }
        } else if (call.acknowledged() < 0
                || call.sequence() > SEQUENCE_MAX
                || call.sequence() <= call.acknowledged()
                || call.sequence() - call.acknowledged() > CallerCommand.WINDOW_SIZE) {
            throw invalid(
                    "the sequence %s must be above acknowledged, %s, by 1 to %d",
                    Long.toUnsignedString(call.sequence()),
                    Long.toUnsignedString(call.acknowledged()),
                    CallerCommand.WINDOW_SIZE);
        }
        int keyBytes = call.key().isEmpty() ? 0 : Bytes.utf8(call.key()).size();
        if (keyBytes > SubmitLimits.KEY_BYTES_MAX) {
            throw invalid("an idempotency key has up to %d bytes, not %d", SubmitLimits.KEY_BYTES_MAX, keyBytes);
        }
        check(keyOf("", call), call.command());
    }

    private void check(SessionCommand.@Nullable Key key, Bytes command) {
        ConsensusError problem = replica.problemOf(key, command);
        if (problem != null) {
            throw problem.asException();
        }
    }

    private SessionCommand.@Nullable Key keyOf(String user, CallerCommand call) {
        return call.key().isEmpty() ? null : replica.keyOfCaller(user, call.key());
    }

    /**
     * Applies a command that has passed {@link #check(CallerCommand)} and the application's check. With a session, this
     * makes one attempt. Without, it goes into the replica's own session.
     */
    public CompletionStage<Positioned<Bytes>> submit(String user, CallerCommand call, int requiredVersion) {
        SessionCommand.Key key = keyOf(user, call);
        int bytes = call.command().size();
        if (call.session().isEmpty()) {
            // Waiting for a version in the replica's queue would hold up its own commands.
            Supplier<CompletionStage<Positioned<Bytes>>> relay =
                    () -> replica.submitChecked(key, call.command(), requiredVersion, call.observed());
            return sessionless.run(bytes, () -> versioning.whenAllowed(requiredVersion, relay));
        }
        long session = tickets.sessionOf(user, call.session());
        Function<Route.View, Bytes> encoder =
                view -> ContextCommand.Requiring.wrap(requiredVersion, encode(session, key, call, view));
        Supplier<CompletionStage<Applied>> send = () -> {
            order.check(session, call);
            limitKeptResults();
            return attempts.send(session, call.sequence(), bytes, encoder, call.observed());
        };
        int awaited = versioning.awaitedBy(call.command(), requiredVersion);
        Supplier<CompletionStage<Applied>> checked = () -> versioning.whenDecodable(call.command(), send);
        if (table.isRoomShort() && order.acknowledgesMore(session, call)) {
            sendAcknowledgement(session, call.acknowledged());
        }
        return order.pass(
                        session,
                        call,
                        () -> admit(session, false, bytes, () -> versioning.whenAllowed(awaited, checked)))
                .thenCompose(applied -> {
                    closeExcess();
                    return positioned(resultOf(applied.outcome(), key), applied);
                });
    }

    private Bytes encode(long session, SessionCommand.@Nullable Key key, CallerCommand call, Route.View view) {
        return new SessionCommand.Call(
                        view.timestamp().orElseThrow(),
                        session,
                        call.sequence(),
                        call.acknowledged(),
                        key == null ? null : key.asSent(view.possibleJumpMillis(), route.keysMax()),
                        call.command(),
                        call.isOrdered())
                .encode();
    }

    private CompletionStage<Applied> admit(
            long session, boolean isOpening, int bytes, Supplier<CompletionStage<Applied>> send) {
        return queue.pass(session, bytes, () -> whenSupported(isOpening, send));
    }

    private CompletionStage<Applied> whenSupported(boolean isOpening, Supplier<CompletionStage<Applied>> send) {
        return support.isReady() ? send.get() : support.await(isOpening).thenCompose(ok -> send.get());
    }

    /** Callers that never acknowledge would otherwise fill the heap with small results. */
    private void closeExcess() {
        long excess = table.excessSession();
        if (excess != 0 && support.isReady() && isClosingExcess.compareAndSet(false, true)) {
            sendClose(excess).whenComplete((closed, failure) -> {
                isClosingExcess.set(false);
                if (failure == null) {
                    closeExcess();
                }
            });
        }
    }

    private void limitKeptResults() {
        closeExcess();
        if (table.isFull()) {
            throw new ConsensusError.Overloaded(
                            "the size of the results that clients have not acknowledged",
                            2 * CallerSessions.KEPT_BYTES_MAX)
                    .asException();
        }
    }

    /** The network may deliver a further copy, so only a session's own record rules out effects. */
    private Bytes resultOf(Outcome outcome, SessionCommand.@Nullable Key key) {
        Outcome.Kind kind = outcome.kind();
        if (kind == Outcome.Kind.APPLIED) {
            queue.onResult(outcome.detail().size());
            return outcome.detail();
        }
        if (kind == Outcome.Kind.SESSION_EXPIRED) {
            throw CallerSupport.noSession();
        }
        if (kind == Outcome.Kind.OUT_OF_ORDER) {
            throw CallerFailure.unknown(CallerFailure.Code.OUT_OF_ORDER, "the command before this one is missing");
        }
        if (outcome.equals(KeptResults.WAITING)) {
            ConsensusError full = new ConsensusError.Overloaded(
                    "the size of the results that clients have not acknowledged", KeptResults.CALLERS_BYTES_MAX);
            throw new CallerFailure(CallerFailure.Code.OVERLOADED, full.message(), full, true);
        }
        if (kind == Outcome.Kind.SHED) {
            // The one code by which clients know an overload that their session has recorded.
            throw new CallerFailure(
                    CallerFailure.Code.TOO_MANY_KEYS, SkippedSteps.SHED.message(), SkippedSteps.SHED, false);
        }
        if (kind == Outcome.Kind.RETRY) {
            throw CallerFailure.unknown(
                    CallerFailure.Code.UNAVAILABLE, outcome.detail().toUtf8());
        }
        if (key == null) {
            throw CallerFailure.unknown(
                    CallerFailure.Code.UNAVAILABLE, "the sequence was already used for another command");
        }
        ConsensusError error = key.asSent(0, route.keysMax()).errorOf(kind);
        throw new CallerFailure(
                kind == Outcome.Kind.KEY_REUSED ? CallerFailure.Code.KEY_REUSED : CallerFailure.Code.TOO_MANY_KEYS,
                error.message(),
                error,
                false);
    }

    private CompletionStage<Positioned<Bytes>> positioned(Bytes result, Applied applied) {
        if (knowsHistory) {
            return CompletableFuture.completedFuture(
                    new Positioned<>(result, replica.positions().at(applied.position())));
        }
        return replica.positions().await(Position.START).thenCompose(history -> {
            if (history instanceof ReadResult.Refused refused) {
                throw CallerFailure.unknown(
                        CallerFailure.Code.UNAVAILABLE, refused.error().message());
            }
            knowsHistory = true;
            return positioned(result, applied);
        });
    }

    // The annotation for format methods would be a further dependency.
    @SuppressWarnings("AnnotateFormatMethod")
    private static RuntimeException invalid(String template, Object... values) {
        return new ConsensusError.Invalid(String.format(Locale.ROOT, template, values)).asException();
    }
}
