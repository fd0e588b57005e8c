package io.quorate.testkit.sim;

import io.quorate.runtime.platform.ProcessCrash;

/** Unwinds the stack of a simulated process that crashes in the middle of a task. */
final class SimulatedCrash extends ProcessCrash {

    private static final long serialVersionUID = 1L;

    SimulatedCrash() {
        super("the simulated process died");
    }
}
