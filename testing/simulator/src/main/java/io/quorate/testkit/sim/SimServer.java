package io.quorate.testkit.sim;

import io.quorate.api.ConsensusEngine;
import io.quorate.api.StateMachine;
import java.util.Optional;

/**
 * An application whose nodes also run code beside the engine: timers, messages of their own, and proposals. That code
 * crashes, pauses and loses messages with its node. Pass the application to {@link Simulation#running};
 * {@link #newMachine} then creates only the reference state machine, with which the replicas are compared.
 */
public interface SimServer extends SimApplication {

    /** Creates the application's instance for a booting process, before the process has an engine. */
    Instance boot(SimHost host);

    /**
     * Describes what the servers have yet to achieve; empty if nothing is left. The simulated run fails unless this
     * becomes empty within {@link SimOptions#convergence} after the faults stop.
     */
    Optional<String> pendingGoal();

    /** The application's code in one process. An exception that it throws fails the simulated run. */
    interface Instance {

        /** Returns an empty in-memory state machine, into which the simulator restores the node's durable state. */
        StateMachine machine();

        /** Called once the engine and the transport have started. */
        void start(ConsensusEngine engine);

        /**
         * Whether all peers would notice that the node has lost its {@link SimHost#folder}. The simulator replaces the
         * node's disk only if this is true.
         */
        default boolean isKnownToAll() {
            return true;
        }
    }
}
