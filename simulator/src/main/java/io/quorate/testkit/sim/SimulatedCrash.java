package io.quorate.testkit.sim;

/** Ends a simulated process, in the middle of any action. */
final class SimulatedCrash extends Error {

    private static final long serialVersionUID = 1L;

    SimulatedCrash() {
        super("the simulated process died", null, false, false);
    }
}
