package io.quorate.paxos.core;

import static io.quorate.runtime.Invariant.check;

import io.quorate.api.NodeId;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.LongConsumer;
import java.util.function.LongPredicate;

/**
 * The reads that wait on the leader. Each waits for a round of messages that was sent after it arrived, whose replies
 * confirm that this node still led then.
 */
final class ReadRounds {

    /**
     * A read, and the node that requested it.
     *
     * @param requester the follower that requested the read; absent for this node's own reads. The follower identifies
     *     the read by {@code id} and by its own boot number, {@code bootId}
     */
    record Reader(long id, Optional<NodeId> requester, long bootId) {}

    /** Receives each confirmed read with its read index. */
    @FunctionalInterface
    interface Release {
        void release(Reader reader, long position);
    }

    private record Round(long position, long seq, List<Reader> readers) {}

    private static final Round NONE = new Round(0, 0, List.of());

    private List<Reader> waiting = new ArrayList<>();
    private final ArrayDeque<Round> rounds = new ArrayDeque<>();

    void add(Reader reader) {
        waiting.add(reader);
    }

    boolean isEmpty() {
        return waiting.isEmpty() && rounds.isEmpty();
    }

    /**
     * Starts a round for the waiting reads. They are released with the read index {@code position} once a quorum has
     * acknowledged message {@code seq} or a later one.
     */
    void begin(long position, long seq) {
        if (!waiting.isEmpty()) {
            Round last = rounds.isEmpty() ? NONE : rounds.getLast();
            check(position >= last.position(), "barrier before reads: at %d after %d", position, last.position());
            check(seq >= last.seq(), "barrier before reads: message %d after %d", seq, last.seq());
            rounds.addLast(new Round(position, seq, waiting));
            waiting = new ArrayList<>();
        }
    }

    /**
     * Whether the leader must send another message to confirm its leadership for waiting reads, given that its newest
     * message has sequence number {@code seq}.
     */
    boolean needRound(long seq) {
        return !rounds.isEmpty() && rounds.getLast().seq() > seq;
    }

    /**
     * Releases the confirmed rounds whose read index is at most {@code chosen}.
     *
     * @param onConfirmed receives the sequence number of each released round
     */
    void release(long chosen, LongPredicate isConfirmed, LongConsumer onConfirmed, Release release) {
        while (!rounds.isEmpty()
                && rounds.getFirst().position() <= chosen
                && isConfirmed.test(rounds.getFirst().seq())) {
            Round round = rounds.removeFirst();
            onConfirmed.accept(round.seq());
            round.readers().forEach(reader -> release.release(reader, round.position()));
        }
    }

    /** Removes and returns all remaining reads, which will get no read index. */
    List<Reader> drain() {
        List<Reader> left = new ArrayList<>();
        rounds.forEach(round -> left.addAll(round.readers()));
        left.addAll(waiting);
        rounds.clear();
        waiting = new ArrayList<>();
        return left;
    }
}
