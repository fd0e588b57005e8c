package io.quorate.runtime.host.loop;

/** Runs the tasks of a replica or a node one at a time, and stops that replica or node after a failure. */
public interface Supervisor {

    /** Runs {@code action} on the loop lane, unless the replica stops first. May be called on any thread. */
    void onLoop(Runnable action);

    /** Stops the replica permanently. Loop lane only. */
    void stopFor(Throwable cause);
}
