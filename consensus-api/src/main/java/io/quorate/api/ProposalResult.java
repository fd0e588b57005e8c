package io.quorate.api;

/**
 * The outcome of a proposal: exactly one of three.
 *
 * <table>
 * <caption>What each outcome lets the proposer conclude</caption>
 * <tr><th>outcome</th><th>the command</th><th>proposing it again</th></tr>
 * <tr><td>{@link Decided}</td><td>took effect once</td><td>would take effect a second time</td></tr>
 * <tr><td>{@link Refused}</td><td>never takes effect</td><td>is safe</td></tr>
 * <tr><td>{@link Unknown}</td><td>may have taken effect, may do so later, or may never</td><td>may take effect a second time</td></tr>
 * </table>
 */
public sealed interface ProposalResult {

    /**
     * The command is decided, and applied by this node's state machine.
     *
     * @param position its position in the sequence of decisions
     * @param epoch the epoch it was decided in
     * @param result the result of {@link StateMachine#apply}
     */
    record Decided(long position, long epoch, Bytes result) implements ProposalResult {}

    /**
     * The command has not taken effect, and never will.
     *
     * @param error the reason
     */
    record Refused(ConsensusError error) implements ProposalResult {}

    /**
     * This node does not know whether the command is or will be decided.
     *
     * @param error the reason
     */
    record Unknown(ConsensusError error) implements ProposalResult {}

    /** Returns the decision, or throws the error as a {@link ConsensusException}. */
    default Decided orElseThrow() {
        if (this instanceof Decided) {
            return (Decided) this;
        }
        throw (this instanceof Refused ? ((Refused) this).error() : ((Unknown) this).error()).asException();
    }
}
