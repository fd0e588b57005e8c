package io.quorate.api;

/**
 * Lets a state machine on plain {@link Bytes} take commands from a client port. Without it the port refuses them, since
 * a command that {@link StateMachine#apply} fails on would stop every replica. A typed state machine needs none: its
 * codec is the check.
 *
 * <p>While the members have different {@linkplain VersionedStateMachine#stateMachineVersion versions}, this also checks
 * each command that enters at a member of another version.
 */
public interface CommandCheck {

    /**
     * Returns only if {@code apply} can take the command in any state. Any thread may call this while commands are
     * applied, so it must not read the state.
     *
     * @throws RuntimeException to refuse the command; the caller gets the message
     */
    void checkCommand(Bytes command);
}
