package io.quorate.kv.resp.blocking;

import io.quorate.api.Bytes;
import io.quorate.kv.resp.batch.DetachedJobs;
import io.quorate.kv.resp.program.Unit;
import io.quorate.kv.resp.program.blocking.BlockingRequest;
import io.quorate.kv.resp.program.data.Databases;
import io.quorate.kv.resp.program.wire.Request;
import io.quorate.kv.resp.program.wire.RespError;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Future;
import org.jspecify.annotations.Nullable;

/** One blocking request of a client, from its first attempt until its reply. */
public final class Waiter {

    /** The connection of the blocked client. Its methods are called on the event loop of {@link Waiters}. */
    public interface Caller {
        /**
         * Sends the reply.
         *
         * @param hasWaited whether the request has blocked
         * @param undo puts popped elements back; run it, on any thread, instead of replying if the client has
         *     disconnected
         */
        void answer(Bytes reply, boolean hasWaited, Runnable undo);

        /** Why the client may no longer run its request; empty if it may. */
        Optional<RespError> refusal();

        /** Whether a push may run the request before {@link #refusal} is asked. */
        boolean mayBeServedAhead();

        /** Closes the connection without a reply. */
        void disconnect();
    }

    /** What a waiter is doing. */
    enum State {
        /** The request, or its read-only {@link BlockingRequest#probe}, is being executed. */
        TRYING,
        IDLE,
        DONE
    }

    final int database;
    final boolean resp3;
    final Caller caller;
    final List<Line> lines = new ArrayList<>();
    volatile BlockingRequest request;
    State state = State.TRYING;
    boolean hasWaited;

    /** Whether it waits without a ticket until a write names its key, so that it writes nothing. */
    boolean isDozing;

    /** Whether its connection is to be closed, without a long wait for the cluster. */
    boolean isDismissed;

    /** Null while it waits in {@link Retries}. */
    Tickets.@Nullable Ticket ticket;

    /**
     * Whether a read-only probe ({@link BlockingRequest#probe}) has found elements, and the request has not been tried
     * on all its keys since then.
     */
    boolean isOwedAttempt;

    /**
     * The queue of waiters ({@link Line}) whose current round of retries includes this waiter; null if there is none.
     */
    @Nullable
    Line turn;

    @Nullable
    DetachedJobs attempt;

    @Nullable
    Future<?> timer;

    /**
     * The action that ends the wait, if a timeout or an interrupt came while the request was being tried. It runs only
     * if that attempt finds nothing.
     */
    @Nullable
    Runnable ending;

    public Waiter(BlockingRequest request, int database, boolean resp3, Caller caller) {
        this.request = request;
        this.database = database;
        this.resp3 = resp3;
        this.caller = caller;
    }

    boolean consumes() {
        return request.competition().isPresent();
    }

    void enter(State next) {
        int change = (next == State.IDLE ? 1 : 0) - (state == State.IDLE ? 1 : 0);
        lines.forEach(line -> line.countIdle(change));
        state = next;
    }

    /**
     * Ends this waiter's part in a round of retries, and returns the {@link Line} (queue of waiters) that runs the
     * round; null if the waiter was in no round.
     */
    @Nullable
    Line endTurn() {
        Line line = turn;
        turn = null;
        if (line != null) {
            line.endTurn();
        }
        return line;
    }

    Unit unitOf(List<Request> steps) {
        return new Unit(
                        resp3,
                        List.of(),
                        steps.stream()
                                .map(step -> new Unit.Step(database, step))
                                .toList())
                .needing(Databases.TYPED_VERSION);
    }
}
