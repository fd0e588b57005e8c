package io.quorate.runtime.platform;

/**
 * The end of a simulated process in the middle of a task. It is the one failure that the host does not catch: after a
 * crash no code may run, not even a failure handler. Internal.
 *
 * @hidden
 * @serial exclude
 */
public abstract class ProcessCrash extends Error {

    private static final long serialVersionUID = 1L;

    protected ProcessCrash(String message) {
        super(message, null, false, false);
    }
}
