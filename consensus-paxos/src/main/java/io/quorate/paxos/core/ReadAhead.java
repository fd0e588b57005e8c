package io.quorate.paxos.core;

import io.quorate.paxos.core.PaxosMessage.Learn;
import java.util.Collection;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * The chosen values that a slow disk has delivered beyond those that a peer has requested.
 *
 * <p>A peer takes late replies for a thin link, and requests less. A smaller load is no faster, so a slow disk is read
 * in whole batches, from which the next requests are answered at once.
 */
final class ReadAhead {

    /** The values stay for this many election timeouts after their last use. */
    private static final int KEPT_TIMEOUTS = 4;

    private final Clock clock;
    private final long slowTicks;
    private final long keptTicks;
    private final NavigableMap<Long, Item> items = new TreeMap<>();
    private long usedTick;
    private long loadTick;
    private boolean isDiskSlow;

    ReadAhead(Clock clock, PaxosConfig config) {
        this.clock = clock;
        // A peer's window allows three heartbeat intervals for four requests, each with its load.
        this.slowTicks = Math.max(2, config.heartbeatTicks() / 2);
        this.keptTicks = (long) KEPT_TIMEOUTS * config.electionTicks();
    }

    /** Whether the last load was so slow that the next should read a whole batch. */
    boolean isDiskSlow() {
        return isDiskSlow;
    }

    void onLoadBegun() {
        items.clear();
        loadTick = clock.now();
    }

    /** @param further the chosen values that the load has delivered beyond the requested ones */
    void onLoaded(List<Item> further) {
        isDiskSlow = clock.now() - loadTick >= slowTicks;
        usedTick = clock.now();
        if (isDiskSlow) {
            further.forEach(item -> items.put(item.slot(), item));
        }
    }

    /** Returns all values of a request, or none if any is missing. */
    List<Item> answer(Learn learn) {
        if (learn.first() > learn.last()) {
            return List.of();
        }
        Collection<Item> found =
                items.subMap(learn.first(), true, learn.last(), true).values();
        if (found.size() - 1 != learn.last() - learn.first()) {
            return List.of();
        }
        usedTick = clock.now();
        return List.copyOf(found);
    }

    void onTick() {
        if (clock.now() - usedTick > keptTicks) {
            items.clear();
        }
    }
}
