package io.quorate.runtime.node;

import io.quorate.runtime.Invariant;
import java.util.ArrayList;
import java.util.List;

/**
 * Limits how many groups the node wakes at a time for elections and leadership transfers. Too many
 * at once would delay each other's messages until their elections time out. Like a congestion
 * window, the limit grows with each prompt response, and is halved after a late one. Used on the
 * node's loop lane.
 */
final class WakeWindow {
    private static final int SIZE_MIN = 16;
    private static final int SIZE_MAX = 256;

    /** A woken group is late if its first response from a peer takes more ticks than this. */
    private static final int PROMPT_TICKS = 2;

    /**
     * A woken group that has a leader and stays awake for more ticks than this is serving requests,
     * and stops counting against the limit on woken groups.
     */
    private static final int LED_TICKS_MAX = 2 * PeerNode.SILENT_TICKS;

    private static final int LEADERLESS_TICKS_MAX = 10 * PeerNode.SILENT_TICKS;

    private static final class Woken {
        private final HostedGroup group;
        private final long atNanos;
        private int ticks;
        private boolean isRated;

        Woken(HostedGroup group, long atNanos) {
            this.group = group;
            this.atNanos = atNanos;
        }
    }

    private final List<Woken> woken = new ArrayList<>();
    private int size = SIZE_MIN;
    private long ticksSinceHalved;

    boolean hasRoom() {
        return woken.size() < size;
    }

    /** Counts a group that is about to be woken, until it sleeps again. */
    void add(HostedGroup group, long nowNanos) {
        Invariant.check(
                hasRoom(),
                "group %d is woken although %d others fill the window",
                group.number(),
                woken.size());
        group.forgetMessages();
        woken.add(new Woken(group, nowNanos));
    }

    void onTick() {
        ticksSinceHalved++;
        woken.forEach(this::rate);
        woken.removeIf(WakeWindow::hasSettled);
        if (woken.isEmpty()) {
            // Shrink the limit while no group is being woken: the next peer to restart may be much
            // slower, until its JVM has warmed up.
            size = Math.max(SIZE_MIN, size / 2);
        }
    }

    private void rate(Woken each) {
        each.ticks++;
        if (each.isRated) {
            return;
        }
        if (each.group.hasMessage() || each.group.engine().status().peers().isEmpty()) {
            each.isRated = true;
            size = Math.min(SIZE_MAX, size + 1);
        } else if (each.ticks >= PROMPT_TICKS) {
            each.isRated = true;
            // Halve the window only if this group was woken after the last halving. If it was woken
            // before, its late response was caused by the old, larger window.
            if (each.ticks <= ticksSinceHalved) {
                size = Math.max(SIZE_MIN, size / 2);
                ticksSinceHalved = 0;
            }
        }
    }

    private static boolean hasSettled(Woken each) {
        return each.group.isClosed()
                || each.group
                        .host()
                        .asleep()
                        .filter(state -> state.sinceNanos() - each.atNanos > 0)
                        .isPresent()
                || each.ticks
                        > (each.group.engine().status().leader().isPresent()
                                ? LED_TICKS_MAX
                                : LEADERLESS_TICKS_MAX);
    }
}
