package io.quorate.paxos.core;

import io.quorate.runtime.core.LinkQueue;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;

/**
 * The proposals that the leader holds back from one peer, because the link to it is full.
 *
 * <p>Invariant: these are the leader's newest proposals, in the order of their slots. So the peer gets its values in
 * order, as if they had waited on the link, while heartbeats and answers pass.
 */
final class Backlog {

    private final ArrayDeque<Item> held = new ArrayDeque<>();
    private final LinkQueue linkQueue;
    private long bytes;

    Backlog(int heartbeatTicks) {
        this.linkQueue = new LinkQueue(heartbeatTicks);
    }

    /** What is on the link already. */
    LinkQueue link() {
        return linkQueue;
    }

    boolean isEmpty() {
        return held.isEmpty();
    }

    long bytes() {
        return bytes;
    }

    /** The slot before the first that is held back; {@link Long#MAX_VALUE} if none is. */
    long sentUpTo() {
        return held.isEmpty() ? Long.MAX_VALUE : held.getFirst().slot() - 1;
    }

    /** Whether a new message with this many values and bytes may leave at once. */
    boolean admits(int values, long messageBytes) {
        return held.isEmpty() && linkQueue.hasRoom() && (values == 1 || messageBytes <= linkQueue.messageBytesMax());
    }

    void hold(List<Item> items) {
        held.addAll(items);
        bytes += Item.bytes(items);
    }

    /** Removes the values for the next message: at least one, and otherwise up to these bytes. */
    List<Item> take(long bytesMax) {
        List<Item> items = new ArrayList<>();
        long bytesLeftMin = bytes - bytesMax;
        do {
            items.add(removeFirst());
        } while (!held.isEmpty() && bytes - held.getFirst().value().size() >= bytesLeftMin);
        return items;
    }

    void dropUpTo(long slot) {
        while (!held.isEmpty() && held.getFirst().slot() <= slot) {
            removeFirst();
        }
    }

    private Item removeFirst() {
        Item first = held.removeFirst();
        bytes -= first.value().size();
        return first;
    }
}
