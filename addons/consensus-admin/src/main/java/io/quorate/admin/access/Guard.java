package io.quorate.admin.access;

import io.quorate.admin.wire.CallFailure;
import io.quorate.admin.wire.ErrorCode;
import io.quorate.admin.wire.Role;
import java.net.InetAddress;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Authenticates callers, and checks their roles. If a port has users, an action needs a user with its role. An
 * administrative call must also come from an address that {@link AdminAccess} allows.
 *
 * <p>A caller is local if its address is a loopback address. So all callers that come through a proxy on this machine
 * are local.
 */
public final class Guard {

    private final Optional<? extends Supplier<? extends UserLookup>> users;
    private final AdminAccess access;
    private final String opening;
    private final Supplier<Instant> clock;

    /**
     * Creates a guard.
     *
     * @param users the users of the port; absent to give every caller every role
     * @param opening the setting that allows local administration, as an operator writes it
     */
    public Guard(
            Optional<? extends Supplier<? extends UserLookup>> users,
            AdminAccess access,
            String opening,
            Supplier<Instant> clock) {
        this.users = users;
        this.access = access;
        this.opening = opening;
        this.clock = clock;
    }

    /**
     * The reason for refusing an action that needs a role; empty if it is allowed.
     *
     * @param what the name of the action
     */
    public Optional<CallFailure> refusal(Caller caller, Role needed, String what) {
        try {
            admit(caller, needed, what);
            return Optional.empty();
        } catch (CallFailure refusal) {
            return Optional.of(refusal);
        }
    }

    /**
     * The name of a caller who has a role; an empty text if the port has no users.
     *
     * @throws CallFailure with the {@link #refusal}
     */
    public String admit(Caller caller, Role needed, String what) {
        if (users.isEmpty()) {
            return "";
        }
        Users.Finding finding = users.get().get().find(caller, clock.get());
        User user = finding.user().orElseThrow(() -> new CallFailure(ErrorCode.UNAUTHENTICATED, finding.problem()));
        if (!user.role().includes(needed)) {
            throw new CallFailure(
                    ErrorCode.PERMISSION_DENIED,
                    "%s needs the role %s, and %s has %s"
                            .formatted(
                                    what,
                                    needed.word(),
                                    user.name(),
                                    user.role().word()));
        }
        return user.name();
    }

    /** The reason for refusing administration from the caller's address; empty if it is allowed. */
    public Optional<CallFailure> closedTo(Caller caller) {
        boolean isOpen = switch (access) {
            case CLOSED -> false;
            case LOCAL ->
                caller.address().filter(InetAddress::isLoopbackAddress).isPresent();
            case OPEN -> true;
        };
        if (isOpen) {
            return Optional.empty();
        }
        String message = access == AdminAccess.CLOSED
                ? "administration is closed at this node; " + opening + " opens it to its own machine"
                : "administration is open to this node's own machine alone: run the command"
                        + " there, and name the node by a loopback address";
        return Optional.of(new CallFailure(ErrorCode.ADMIN_CLOSED, message));
    }
}
