package io.quorate.kv.state;

import io.quorate.api.Bytes;
import io.quorate.kv.program.ProgramListener;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * Hands the events of programs to this node's listeners. Any thread may add and remove listeners;
 * the applying thread does the rest.
 *
 * <p>Invariant: an event is delivered only after the changes of its command are stored.
 */
final class ProgramEvents {

    private static final System.Logger LOG = System.getLogger(ProgramEvents.class.getName());

    private record Subscription(String program, ProgramListener listener) {}

    private record Emitted(String program, long version, List<Bytes> events) {}

    private final List<Subscription> subscriptions = new CopyOnWriteArrayList<>();
    private final List<Emitted> pending = new ArrayList<>();

    /** Adds a listener, and returns the action that removes it. */
    Runnable listen(String program, ProgramListener listener) {
        Subscription subscription = new Subscription(program, listener);
        subscriptions.add(subscription);
        return () -> subscriptions.remove(subscription);
    }

    boolean hasListener(String program) {
        return subscriptions.stream().anyMatch(each -> each.program().equals(program));
    }

    /** Queues the events that one run of a program has emitted, until {@link #deliver}. */
    void add(String program, long version, List<Bytes> events, Changes changes) {
        if (!events.isEmpty()) {
            pending.add(new Emitted(program, version, List.copyOf(events)));
            changes.reserve(events.stream().mapToLong(Bytes::size).sum());
        }
    }

    void deliver() {
        for (Emitted emitted : pending) {
            for (Subscription each : subscriptions) {
                if (each.program().equals(emitted.program())) {
                    call(() -> each.listener().onEvents(emitted.version(), emitted.events()));
                }
            }
        }
        pending.clear();
    }

    void reportGap(long version) {
        subscriptions.forEach(each -> call(() -> each.listener().onGap(version)));
    }

    private static void call(Runnable listener) {
        try {
            listener.run();
        } catch (RuntimeException e) {
            LOG.log(System.Logger.Level.ERROR, "a listener of a program failed", e);
        }
    }
}
