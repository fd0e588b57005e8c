package io.quorate.runtime.dual;

import io.quorate.api.HostPort;
import io.quorate.api.Member;
import java.util.List;
import java.util.Optional;

/**
 * The addresses of the second ports. Each follows from its member's address, so it is known for a member that is added
 * during a change too.
 */
public record SecondAddresses(int portOffset) {

    private static final int PORT_MAX = 65_535;

    /**
     * The second address of a member. One that is not {@code host:port}, such as the path of a socket, gets the offset
     * as a suffix. Port 0 stays, and selects another free port.
     */
    public String of(String address) {
        if (HostPort.problem(address).isPresent()) {
            return address + "-" + portOffset;
        }
        HostPort main = HostPort.parse(address);
        return main.port() == 0 ? address : new HostPort(main.host(), main.port() + portOffset).toString();
    }

    /** The members at their second addresses, without those whose port would be too high. */
    List<Member> of(List<Member> members) {
        return members.stream()
                .filter(member -> problem(member.address()).isEmpty())
                .map(member -> new Member(member.id(), of(member.address()), member.clientAddress(), member.role()))
                .toList();
    }

    /** Why an address has no second one. */
    Optional<String> problem(String address) {
        boolean isTooHigh =
                HostPort.problem(address).isEmpty() && HostPort.parse(address).port() + portOffset > PORT_MAX;
        return isTooHigh
                ? Optional.of(
                        "'%s' has no second port, since %d more is above %d; choose a lower port offset at all nodes"
                                .formatted(address, portOffset, PORT_MAX))
                : Optional.empty();
    }

    /** Says which member's second port is an address that the members use already, if any is. */
    Optional<String> collision(List<Member> members) {
        for (Member second : of(members)) {
            String address = second.address();
            for (Member other : members) {
                boolean isTaken = address.equals(other.address()) || address.equals(other.clientAddress());
                if (isTaken && !address.endsWith(":0")) {
                    return Optional.of(
                            "puts the second port of node %s at %s, an address of node %s; choose another at all nodes"
                                    .formatted(second.id(), address, other.id()));
                }
            }
        }
        return Optional.empty();
    }
}
