package io.quorate.runtime.session;

import io.quorate.api.Bytes;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** The timers of a group, in the order in which they fire. Only the apply thread uses it. */
final class TimerTable {

    /** The time at which the first timer of an empty table is due. */
    static final long NEVER = Long.MAX_VALUE;

    /**
     * A timer.
     *
     * <p>While two clocks disagree, the group's time follows the earlier one, and jumps ahead if the later one proves
     * right. That must not shorten a delay. So a timer that is set meanwhile has a second due time, which counts if the
     * group's time has reached the later clock's.
     *
     * @param position where it was set; orders the timers that are due together
     * @param jumpedAtMillis the later clock's time when it was set; {@link #NEVER} without a doubt
     * @param dueAfterJumpMillis when it is due by the later clock
     */
    record Timer(Bytes name, long position, long dueMillis, long jumpedAtMillis, long dueAfterJumpMillis) {

        static Timer at(Bytes name, long position, long dueMillis) {
            return new Timer(name, position, dueMillis, NEVER, dueMillis);
        }

        /** @param latestMillis the present time by the later clock */
        static Timer after(Bytes name, long position, long delayMillis, long nowMillis, long latestMillis) {
            // A jump that is shorter than the delay looks like the passing of time.
            return latestMillis <= nowMillis + delayMillis
                    ? at(name, position, Math.max(nowMillis, latestMillis) + delayMillis)
                    : new Timer(name, position, nowMillis + delayMillis, latestMillis, latestMillis + delayMillis);
        }

        long dueAsSeenAt(long nowMillis) {
            return nowMillis >= jumpedAtMillis ? dueAfterJumpMillis : dueMillis;
        }

        Bytes encode() {
            ByteBuffer out = ByteBuffer.allocate(4 * Long.BYTES);
            out.putLong(position).putLong(dueMillis);
            return Bytes.wrap(
                    out.putLong(jumpedAtMillis).putLong(dueAfterJumpMillis).array());
        }

        static Timer decode(Bytes name, Bytes row) {
            ByteBuffer in = row.asByteBuffer();
            return new Timer(name, in.getLong(), in.getLong(), in.getLong(), in.getLong());
        }
    }

    private final SessionRows rows;
    private final Map<Bytes, Timer> byName = new HashMap<>();
    private final TreeSet<Timer> byDue = new TreeSet<>(Comparator.comparingLong(Timer::dueMillis)
            .thenComparingLong(Timer::position)
            .thenComparing(Timer::name));

    TimerTable(SessionRows rows) {
        this.rows = rows;
    }

    @Nullable
    Timer get(Bytes name) {
        return byName.get(name);
    }

    long firstDueMillis() {
        return byDue.isEmpty() ? NEVER : byDue.first().dueMillis();
    }

    void set(Timer timer) {
        index(timer);
        rows.putTimer(timer);
    }

    private void index(Timer timer) {
        Timer replaced = byName.put(timer.name(), timer);
        if (replaced != null) {
            byDue.remove(replaced);
        }
        byDue.add(timer);
    }

    boolean cancel(Bytes name) {
        Timer timer = byName.remove(name);
        if (timer == null) {
            return false;
        }
        byDue.remove(timer);
        rows.deleteTimer(name);
        return true;
    }

    /**
     * Removes the first timer, whose first due time must have come.
     *
     * @return its name; null if it was postponed instead, since the group's time has jumped
     */
    @Nullable
    Bytes takeFirst(long nowMillis) {
        Timer first = byDue.first();
        if (first.dueAsSeenAt(nowMillis) > nowMillis) {
            set(Timer.at(first.name(), first.position(), first.dueAfterJumpMillis()));
            return null;
        }
        cancel(first.name());
        return first.name();
    }

    List<Timer> copy() {
        return new ArrayList<>(byDue);
    }

    /** Replaces the timers with stored ones. */
    void load(Map<Bytes, Bytes> stored) {
        byName.clear();
        byDue.clear();
        SessionRows.forEach(
                stored, SessionRows.TIMER, (key, value) -> index(Timer.decode(key.slice(1, key.size()), value)));
    }
}
