package io.quorate.runtime.session;

import io.quorate.api.internal.RecentSum;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.function.LongSupplier;

/**
 * Keeps the last eighth of the callers' idempotency keys for users who have few, so that a busy user cannot shut them
 * out. Thread-safe.
 *
 * <p>The name of a key does not show its user, so each replica counts the keys that it relays itself. The count only
 * chooses the limit that a command carries, which all members then apply alike.
 */
final class KeyShares {

    /** A user has few keys up to this part of the callers' room, or an eighth of the reserve. */
    private static final int FEW_DIVISOR = 64;

    private final Duration lifetime;
    private final LongSupplier nanoTime;

    /** Guarded by this. Only users of the port's file have an entry. */
    private final Map<String, RecentSum> relayed = new HashMap<>();

    KeyShares(Duration lifetime, LongSupplier nanoTime) {
        this.lifetime = lifetime;
        this.nanoTime = nanoTime;
    }

    /** What a busy user may fill of a limit. */
    static int withoutReserve(int countMax) {
        return countMax - countMax / 8;
    }

    /**
     * Counts a key of a user, and returns the number of keys in the group from which it is refused.
     *
     * @param user empty if the port has no users, and so nobody to keep room for
     * @param groupMax the limit of the group
     */
    synchronized int limitOf(String user, int groupMax) {
        int room = groupMax - groupMax / 4;
        if (user.isEmpty()) {
            return room;
        }
        long now = nanoTime.getAsLong();
        RecentSum keys = relayed.computeIfAbsent(user, absent -> new RecentSum(lifetime));
        boolean isBusy = keys.get(now) * FEW_DIVISOR > room;
        keys.add(1, now);
        return isBusy ? withoutReserve(room) : room;
    }
}
