package io.quorate.api;

import java.util.Optional;

/**
 * Everything that an engine is given. The engine does not close the transport, the storage or the state machine.
 *
 * @param cluster the cluster it serves
 * @param group the group, from 0 up; one process can host several over one transport and storage
 * @param generation the part of the group's history that this engine serves: 0 for the group's first engine, and one
 *     more after each change of engine
 * @param self this node
 * @param initialMembers the members of a group that has no history yet; the same on every node
 * @param transport carries its messages; started by the owner, after the engine
 * @param storage keeps its log and snapshots
 * @param stateMachine the state machine that it replicates
 * @param limits the limits for commands and pending requests
 * @param settings the provider's own settings
 * @param seed the seed of its random numbers (election timeouts); differs between nodes
 * @param host the threads and budgets that it shares with the node's other groups; empty for a replica that has its
 *     node to itself
 */
public record EngineContext(
        ClusterId cluster,
        int group,
        int generation,
        NodeId self,
        Membership initialMembers,
        Transport transport,
        Storage storage,
        StateMachine stateMachine,
        EngineLimits limits,
        Settings settings,
        long seed,
        Optional<EngineHost> host) {

    public EngineContext {
        if (group < 0 || generation < 0) {
            throw new IllegalArgumentException(
                    "group " + group + " and generation " + generation + " must not be negative");
        }
    }

    /** Creates the context of a replica that shares its node with no other group. */
    public EngineContext(
            ClusterId cluster,
            int group,
            int generation,
            NodeId self,
            Membership initialMembers,
            Transport transport,
            Storage storage,
            StateMachine stateMachine,
            EngineLimits limits,
            Settings settings,
            long seed) {
        this(
                cluster,
                group,
                generation,
                self,
                initialMembers,
                transport,
                storage,
                stateMachine,
                limits,
                settings,
                seed,
                Optional.empty());
    }

    /** A copy with another state machine. */
    public EngineContext withStateMachine(StateMachine other) {
        return new EngineContext(
                cluster,
                group,
                generation,
                self,
                initialMembers,
                transport,
                storage,
                other,
                limits,
                settings,
                seed,
                host);
    }
}
