package io.quorate.kv.state;

import io.quorate.kv.KvView;
import io.quorate.kv.program.Keyspace;
import java.util.HashMap;
import java.util.Map;

/** The stored wake time of each program that has one. Changed by the applying thread. */
final class WakeTimes {

    private Map<String, Long> times = Map.of();

    void load(KvView view) {
        Map<String, Long> stored = new HashMap<>();
        if (StateRecords.exist(view)) {
            StateRecords.forEach(
                    view, Layout.WAKE_TIMES, (name, time) -> stored.put(name.toUtf8(), Layout.number(time, 0)));
        }
        times = Map.copyOf(stored);
    }

    /** All wake times by the name of the program; an immutable copy. */
    Map<String, Long> all() {
        return times;
    }

    /** The wake time of a program, or {@link Keyspace#NEVER}. */
    long of(String program) {
        return times.getOrDefault(program, Keyspace.NEVER);
    }

    void set(String program, long timeMillis, Changes changes) {
        if (timeMillis == of(program)) {
            return;
        }
        Map<String, Long> changed = new HashMap<>(times);
        if (timeMillis == Keyspace.NEVER) {
            changed.remove(program);
            changes.delete(Layout.wakeTime(program));
        } else {
            changed.put(program, timeMillis);
            changes.put(Layout.wakeTime(program), Layout.number(timeMillis));
        }
        times = Map.copyOf(changed);
    }
}
