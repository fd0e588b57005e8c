package io.quorate.client.group;

import com.google.protobuf.ByteString;
import io.quorate.api.ConsensusError;
import io.quorate.api.ConsensusException;
import io.quorate.api.internal.OverloadDetector;
import io.quorate.calls.Failure;
import io.quorate.group.v1.CloseSessionRequest;
import io.quorate.group.v1.OpenSessionReply;
import io.quorate.group.v1.OpenSessionRequest;
import io.quorate.group.v1.SubmitReply;
import io.quorate.support.QueuedOnce;
import java.util.ArrayDeque;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/**
 * The commands for one group. They wait here until a session is open, and its {@link Pipeline} has room.
 *
 * <p>Invariant: a command belongs to one session and has one number, in all its attempts. The numbers follow the order
 * of submission.
 */
final class CommandQueue {

    /** Commands time out this many times per timeout, within the following bounds. */
    private static final int TICKS_PER_TIMEOUT = 100;

    private static final long TICK_NANOS_MIN = TimeUnit.MILLISECONDS.toNanos(20);
    private static final long TICK_NANOS_MAX = TimeUnit.MILLISECONDS.toNanos(100);

    private static final String NO_ANSWER = "no replica has answered in time";
    private static final long SESSION_MILLIS_MIN = TimeUnit.MINUTES.toMillis(5);
    private static final long SESSION_MILLIS_MAX = TimeUnit.HOURS.toMillis(1);

    private final ClientHost host;
    private final OptionalInt group;
    private final PortCalls calls;
    private final Runnable onFailOver;
    private final long sessionMillis;
    private final OverloadDetector detector;
    private final QueuedOnce advance;
    private final ArrayDeque<Command> queue = new ArrayDeque<>();
    private @Nullable Pipeline pipeline;
    private boolean isOpening;
    private boolean isTicking;
    private String openingProblem = NO_ANSWER;
    private boolean wasTurnedAway;

    /** When the group last confirmed that the session is open. */
    private long confirmedNanos;

    CommandQueue(ClientHost host, OptionalInt group, PortCalls calls, Runnable onFailOver) {
        this.host = host;
        this.group = group;
        this.calls = calls;
        this.onFailOver = onFailOver;
        this.sessionMillis = Math.min(
                SESSION_MILLIS_MAX,
                Math.max(SESSION_MILLIS_MIN, 8 * calls.timeout().toMillis()));
        this.detector = new OverloadDetector(calls.timeout(), host::nanoTime);
        this.advance = new QueuedOnce(host, this::advance);
    }

    void submit(String key, ByteString bytes, Receiver<SubmitReply> receiver) {
        if (calls.isClosed()) {
            receiver.onFailure(new ConsensusError.Closed().asException());
        } else if (!detector.admits(queue.size())) {
            receiver.onFailure(overloaded());
        } else {
            queue.add(new Command(key, bytes, host.nanoTime() + calls.timeout().toNanos(), receiver));
            advance.request();
        }
    }

    private void advance() {
        long now = host.nanoTime();
        if (pipeline != null) {
            onSucceeded(pipeline.takeSucceeded(), now);
            if (pipeline.takeRefusal()) {
                refuseNewest(detector.onServerOverloaded(queue.size(), now));
            }
            pipeline.resume();
        }
        replaceOldSession(now);
        Pipeline open = pipeline;
        dropOverdue(now);
        while (open != null && !queue.isEmpty() && open.hasRoom()) {
            open.add(queue.removeFirst());
            dropOverdue(now);
        }
        if (open == null && !queue.isEmpty() && !isOpening) {
            openSession();
        }
        if (!isTicking && (!queue.isEmpty() || (open != null && open.needsTicks()))) {
            isTicking = true;
            host.after(
                    Math.clamp(calls.timeout().toNanos() / TICKS_PER_TIMEOUT, TICK_NANOS_MIN, TICK_NANOS_MAX),
                    this::tick);
        }
    }

    private void tick() {
        isTicking = false;
        if (pipeline != null) {
            pipeline.tick();
        }
        advance();
    }

    private void dropOverdue(long now) {
        while (!queue.isEmpty() && queue.getFirst().isOver(now)) {
            queue.removeFirst()
                    .fail(
                            pipeline == null
                                    ? calls.timedOut("no session was opened: " + openingProblem)
                                    : pipeline.whyOverdue(false));
        }
    }

    private void onSucceeded(int count, long now) {
        if (count == 0) {
            return;
        }
        confirmedNanos = now;
        long waited = queue.isEmpty() ? 0 : now + calls.timeout().toNanos() - queue.getFirst().deadlineNanos;
        refuseNewest(detector.onSucceeded(count, queue.size(), waited, now));
    }

    private void refuseNewest(int count) {
        for (int left = count; left > 0; left--) {
            queue.removeLast().fail(overloaded());
        }
    }

    private ConsensusException overloaded() {
        return new ConsensusError.Overloaded("the client's queue of commands", detector.lengthMax()).asException();
    }

    /** A session that expired with commands in flight would leave their outcomes unknown. */
    private void replaceOldSession(long now) {
        if (pipeline != null && pipeline.hasEnded()) {
            pipeline = null;
        } else if (pipeline != null && pipeline.isIdle() && now - confirmedNanos >= idleNanosMax()) {
            closeSession();
        }
    }

    private long idleNanosMax() {
        return TimeUnit.MILLISECONDS.toNanos(sessionMillis) / 4;
    }

    /** Repeating this is harmless: a second session is never used, and expires. */
    private void openSession() {
        isOpening = true;
        OpenSessionRequest.Builder request = OpenSessionRequest.newBuilder().setTimeoutMillis(sessionMillis);
        group.ifPresent(request::setGroup);
        AtomicBoolean wasSent = new AtomicBoolean();
        calls.retry((node, nanos) -> {
                    if (wasSent.getAndSet(true)) {
                        queue.forEach(command -> command.onRetry(node.endpoint));
                    }
                    return calls.limit(calls.send(node, PortMethod.OPEN_SESSION, request.build()), node, nanos)
                            .whenComplete(this::noteOpeningProblem);
                })
                .whenComplete((reply, failure) -> {
                    isOpening = false;
                    if (failure == null) {
                        confirmedNanos = host.nanoTime();
                        for (Command command : queue) {
                            command.onSessionOpened(
                                    confirmedNanos + calls.timeout().toNanos() - command.deadlineNanos);
                        }
                        pipeline = new Pipeline(
                                host, calls, new Session(group, reply.getSession()), advance::request, onFailOver);
                    } else if (!(PortCalls.unwrap(failure).error() instanceof ConsensusError.Timeout)) {
                        failQueued(PortCalls.unwrap(failure));
                    }
                    advance.request();
                });
    }

    /**
     * Commands may time out while the attempts go on. Silence says less than any other failure, and a broken connection
     * less than being turned away.
     */
    private void noteOpeningProblem(OpenSessionReply reply, @Nullable Throwable thrown) {
        Failure failure = thrown == null ? null : PortCalls.failureOf(thrown);
        if (failure == null) {
            openingProblem = NO_ANSWER;
            wasTurnedAway = false;
        } else if (failure.kind() != Failure.Kind.SILENT && !(wasTurnedAway && failure.kind() == Failure.Kind.BROKEN)) {
            openingProblem = failure.message();
            wasTurnedAway = failure.isTurnedAway();
        }
    }

    private void failQueued(ConsensusException failure) {
        queue.forEach(command -> command.fail(failure));
        queue.clear();
    }

    /** Frees the session's place in the group. If that fails, it expires. */
    private CompletableFuture<?> closeSession() {
        Pipeline open = pipeline;
        pipeline = null;
        if (open == null) {
            return CompletableFuture.completedFuture(true);
        }
        open.end(new ConsensusError.Closed().asException());
        CloseSessionRequest.Builder request = CloseSessionRequest.newBuilder().setSession(open.sessionId());
        group.ifPresent(request::setGroup);
        return calls.callOnce(calls.routes().target(), PortMethod.CLOSE_SESSION, request.build());
    }

    /** Closes the session if it has been idle for long. */
    void tidy() {
        advance.request();
    }

    /** Fails all commands, and completes when the session is closed or that has failed. */
    CompletableFuture<?> close() {
        failQueued(new ConsensusError.Closed().asException());
        return closeSession();
    }
}
