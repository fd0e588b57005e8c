package io.quorate.paxos.core;

import io.quorate.api.NodeId;
import io.quorate.paxos.core.PaxosMessage.Learn;
import io.quorate.runtime.core.LinkWindow;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.function.LongUnaryOperator;

/**
 * The open requests for missed slots. Together they ask for about as much as a {@link LinkWindow} holds, so they fill a
 * long link, and keep only a short queue before a thin one.
 *
 * <p>A request names slots, not bytes, so the size of a slot is estimated from the last reply.
 */
final class LearnWindow {

    /** With the usual batches, these carry 16 MiB. */
    static final int REQUESTS_MAX = 16;

    /** The size of a request before any reply has shown how large the values are. */
    private static final int FIRST_SLOTS = 8;

    /** @param receivedBefore the value of {@link #receivedBytes} when the request was sent */
    private record Request(Learn learn, long sentTick, long receivedBefore, int roundTripTicks) {}

    private final Clock clock;
    private final long batchBytes;
    private final LinkWindow linkWindow;

    /** The open requests, in the order of their replies. */
    private final ArrayDeque<Request> open = new ArrayDeque<>();

    /** The ranges that replies have left out, which are requested first. */
    private final ArrayDeque<Learn> holes = new ArrayDeque<>();

    private long receivedBytes;
    private long nextSlot;
    private long answeredSentTick;

    /** The average size of the values in the last reply; 0 if it is unknown. */
    private long slotBytes;

    LearnWindow(Clock clock, long batchBytes, int heartbeatTicks) {
        this.clock = clock;
        this.linkWindow = new LinkWindow(heartbeatTicks);
        this.batchBytes = batchBytes;
    }

    boolean isEmpty() {
        return open.isEmpty();
    }

    boolean hasSeveral() {
        return open.size() > 1;
    }

    /** Replaces the open requests by one, for the first slots of this gap, and returns it. */
    Learn restart(NodeId peer, long first, long last) {
        open.clear();
        holes.clear();
        // What the reply leaves out is no hole, since the next request begins where the reply ends.
        add(peer, new Learn(first, first));
        return new Learn(first, Math.min(last, first + slotsFor(linkWindow.bytes() / 2) - 1));
    }

    /** Forgets the size of the values, since those of the next gap may be much larger. */
    void onCaughtUp() {
        slotBytes = 0;
    }

    private long slotsFor(long bytes) {
        return slotBytes == 0 ? FIRST_SLOTS : Math.max(1, Math.min(batchBytes, bytes) / slotBytes);
    }

    /** Returns whether these values answer an open request. That also ends the earlier ones. */
    boolean onReply(List<Item> items) {
        NavigableSet<Long> slots = new TreeSet<>();
        items.forEach(item -> slots.add(item.slot()));
        // A late reply to a replaced request may overlap an open one. If it counted as the answer,
        // both replies would lead to further requests, and all later values would come twice.
        long first = slots.first();
        if (open.stream().noneMatch(request -> request.learn.first() == first)) {
            return false;
        }
        while (open.getFirst().learn.first() != first) {
            holes.addLast(open.removeFirst().learn);
        }
        Request answered = open.removeFirst();
        if (slots.last() < answered.learn.last()) {
            holes.addLast(new Learn(slots.last() + 1, answered.learn.last()));
        }
        measure(answered, items);
        answeredSentTick = answered.sentTick;
        return true;
    }

    /** When the request was sent that was answered last. */
    long answeredSentTick() {
        return answeredSentTick;
    }

    private void measure(Request answered, List<Item> items) {
        long bytes = Item.bytes(items);
        long aheadBytes = receivedBytes - answered.receivedBefore;
        linkWindow.onDelivered(bytes, aheadBytes, clock.now() - answered.sentTick, answered.roundTripTicks);
        receivedBytes += bytes;
        slotBytes = bytes / items.size();
    }

    /** Whether the link is so long that one request at a time would leave it idle. */
    boolean isWorthFilling() {
        return clock.roundTripTicks() > 0;
    }

    /**
     * Opens the requests that are due.
     *
     * @param gapEnd the last slot that may be requested together with a given one
     */
    List<Learn> fill(NodeId peer, long firstMissing, LongUnaryOperator gapEnd) {
        List<Learn> requests = new ArrayList<>();
        nextSlot = open.isEmpty() && holes.isEmpty() ? firstMissing : nextSlot;
        long slotsPerRequest = slotsFor(linkWindow.messageBytesMax());
        while (open.size() < REQUESTS_MAX && open.size() * slotsPerRequest * slotBytes < linkWindow.bytes()) {
            Learn next = holes.pollFirst();
            if (next == null) {
                next = new Learn(nextSlot, Math.min(gapEnd.applyAsLong(nextSlot), nextSlot + slotsPerRequest - 1));
                if (next.last() < nextSlot) {
                    break;
                }
                nextSlot = next.last() + 1;
            }
            requests.add(next);
            add(peer, next);
        }
        return requests;
    }

    private void add(NodeId peer, Learn learn) {
        open.addLast(new Request(learn, clock.now(), receivedBytes, clock.roundTripTicks(peer)));
    }
}
