package io.quorate.kv.resp.program.blocking;

import io.quorate.api.Bytes;
import io.quorate.kv.resp.program.data.Database;
import io.quorate.kv.resp.program.wire.Request;
import io.quorate.kv.resp.program.wire.RespError;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** A blocking request. It is retried for as long as the program answers it with nil. Immutable. */
public interface BlockingRequest {

    /** The commands that can block. */
    Set<String> COMMANDS = Set.of(
            "blpop",
            "brpop",
            "brpoplpush",
            "blmove",
            "blmpop",
            "bzpopmin",
            "bzpopmax",
            "bzmpop",
            "xread",
            "xreadgroup");

    /**
     * Parses a request of one of the {@link #COMMANDS}. Returns empty if it cannot block, or is malformed; the program
     * then answers it at once.
     */
    static Optional<BlockingRequest> of(Request request) {
        try {
            return request.word(0).startsWith("x")
                    ? StreamRequest.parse(request)
                    : Optional.of(PopRequest.parse(request));
        } catch (RespError reportedByTheProgram) {
            return Optional.empty();
        }
    }

    /** The request as its client has sent it. */
    Request request();

    List<Bytes> keys();

    /** The request's timeout; 0 for none. */
    long timeoutMillis();

    /**
     * Names the group of requests that compete with this one for a key's elements. They are served in arrival order.
     * Empty if this request consumes nothing, and is therefore a read.
     */
    Optional<String> competition();

    /**
     * Returns the probe for a key: a read-only command that checks whether the key has elements for this request,
     * without consuming any. Its reply is positive if there are elements, 0 if there are none, or an error if the
     * request would fail.
     */
    Request probe(Bytes key);

    /**
     * How many waiters of a {@code Line} to retry in its next round, given the probe's positive reply ({@code found})
     * and the number of waiters in the previous round ({@code lastTurns}).
     */
    int turns(long found, int lastTurns);

    /**
     * The number of elements to assume if a {@link #probe} returns an error. It is positive if the key's other waiters
     * must be retried, so that they get the error too.
     */
    default long amountAfterError() {
        return 0;
    }

    /**
     * The commands of an attempt on all keys: the request itself, followed by any commands whose replies
     * {@link #afterNil} needs.
     */
    default List<Request> attempt() {
        return List.of(request());
    }

    /** The request to use for further retries, given the replies to an {@link #attempt} that found nothing. */
    default BlockingRequest afterNil(List<Bytes> replies) {
        return this;
    }

    /**
     * The commands that retry this request on one key. They are the request restricted to that key, then the key's
     * {@link #probe} if the request consumes elements, and then any commands whose replies {@link #answerToRetry}
     * needs.
     */
    List<Request> retry(Bytes key);

    /** The client's reply after a {@link #retry} that was not answered with nil; empty to keep waiting. */
    Optional<Bytes> answerToRetry(List<Bytes> replies);

    /**
     * Whether the elements that it takes are only in its reply, so that they must go back if no client gets that. A
     * moved element is in its destination, and a stream's entry is pending.
     */
    default boolean isPlainPop() {
        return false;
    }

    /** The commands that put the popped elements of a reply back, for when the client has disconnected. */
    default List<Request> undo(Bytes reply) {
        return List.of();
    }

    /**
     * Whether a {@link #retry} on a key that has elements may run before its client asks for it. Its reply must be
     * small, and it must not lose elements if nobody collects it.
     */
    boolean mayRunAhead(Database db, Bytes key, Allowance allowance);

    /** What {@link #takeBack} must know of a key before and after a {@link #retry}. */
    default Bytes position(Database db, Bytes key) {
        return Bytes.EMPTY;
    }

    /**
     * Undoes, as far as possible, a {@link #retry} whose reply no client has got. Since {@code Fix.LASTING_HANDOVER},
     * that is done only for a plain pop.
     */
    void takeBack(Database db, Parcel parcel);
}
