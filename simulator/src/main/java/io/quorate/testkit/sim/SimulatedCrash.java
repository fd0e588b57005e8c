package io.quorate.testkit.sim;

/** Unwinds the stack of a simulated process that crashes in the middle of a task. */
final class SimulatedCrash extends Error {

    private static final long serialVersionUID = 1L;

    SimulatedCrash() {
        super("the simulated process died", null, false, false);
    }
}
