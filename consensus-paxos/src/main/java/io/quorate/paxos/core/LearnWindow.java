package io.quorate.paxos.core;

import io.quorate.paxos.core.PaxosMessage.Learn;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.function.LongUnaryOperator;

/**
 * The open requests for missed slots, each for about one batch. Twice as many may be open as were
 * answered within the last round trip. So they fill a long link, and few queue before a thin one.
 */
final class LearnWindow {

    /** With the usual batches, these carry 16 MiB. */
    static final int REQUESTS_MAX = 16;

    private final Clock clock;
    private final long batchBytes;

    /** The open requests, in the order of their replies. */
    private final ArrayDeque<Learn> open = new ArrayDeque<>();

    /** The ranges that replies have left out, which are requested first. */
    private final ArrayDeque<Learn> holes = new ArrayDeque<>();

    private final ArrayDeque<Long> replyTicks = new ArrayDeque<>();
    private long nextSlot;
    private long slotsPerRequest = 1;

    LearnWindow(Clock clock, long batchBytes) {
        this.clock = clock;
        this.batchBytes = batchBytes;
    }

    boolean isEmpty() {
        return open.isEmpty();
    }

    boolean hasSeveral() {
        return open.size() > 1;
    }

    /** Replaces the open requests by one. */
    void restart(long first) {
        open.clear();
        holes.clear();
        open.add(new Learn(first, first));
    }

    /** Returns whether these values answer an open request. That also ends the earlier ones. */
    boolean onReply(List<Item> items) {
        NavigableSet<Long> slots = new TreeSet<>();
        items.forEach(item -> slots.add(item.slot()));
        if (open.stream().noneMatch(learn -> slots.contains(learn.first()))) {
            return false;
        }
        while (!slots.contains(open.getFirst().first())) {
            holes.addLast(open.removeFirst());
        }
        Learn answered = open.removeFirst();
        if (slots.last() < answered.last()) {
            holes.addLast(new Learn(slots.last() + 1, answered.last()));
        }
        replyTicks.addLast(clock.now());
        replyTicks.removeIf(tick -> clock.now() - tick >= clock.roundTripTicks());

        long bytes = items.stream().mapToLong(item -> item.value().size()).sum();
        slotsPerRequest = Math.max(1, items.size() * batchBytes / Math.max(1, bytes));
        return true;
    }

    /** Whether the link is so long that one request at a time would leave it idle. */
    boolean isWorthFilling() {
        return !replyTicks.isEmpty();
    }

    /**
     * Opens the requests that are due.
     *
     * @param gapEnd the last slot that may be requested together with a given one
     */
    List<Learn> fill(long firstMissing, LongUnaryOperator gapEnd) {
        List<Learn> requests = new ArrayList<>();
        nextSlot = open.isEmpty() && holes.isEmpty() ? firstMissing : nextSlot;
        while (open.size() < Math.min(REQUESTS_MAX, 2 * replyTicks.size())) {
            Learn next = holes.pollFirst();
            if (next == null) {
                next =
                        new Learn(
                                nextSlot,
                                Math.min(
                                        gapEnd.applyAsLong(nextSlot),
                                        nextSlot + slotsPerRequest - 1));
                if (next.last() < nextSlot) {
                    break;
                }
                nextSlot = next.last() + 1;
            }
            requests.add(next);
            open.addLast(next);
        }
        return requests;
    }
}
