package io.quorate.kv.resp.program.data;

import io.quorate.api.Bytes;
import io.quorate.kv.program.ProgramContext;
import java.util.LinkedHashSet;
import java.util.Set;

/** The keys for which blocked clients may have to be served, during one program call. */
public final class Signals {

    private final ProgramContext context;

    /** Encoded, since {@link Bytes} have the order that a hash set needs for equal hashes. */
    private final Set<Bytes> pending = new LinkedHashSet<>();

    Signals(ProgramContext context) {
        this.context = context;
    }

    /** Tells the front ends of an {@link Event.Ready} or {@link Event.Replaced}, and notes it. */
    public void emit(Event signal) {
        Bytes encoded = signal.encode();
        context.emit(encoded);
        pending.add(encoded);
    }

    /** Notes a key that has not changed, but whose line of blocked clients has. */
    public void recheck(int database, Bytes key) {
        pending.add(new Event.Ready(database, key).encode());
    }

    public boolean isEmpty() {
        return pending.isEmpty();
    }

    /** Removes the oldest signal. */
    public Event take() {
        Bytes oldest = pending.iterator().next();
        pending.remove(oldest);
        return Event.decode(oldest);
    }
}
