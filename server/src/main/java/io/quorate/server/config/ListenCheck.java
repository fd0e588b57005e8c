package io.quorate.server.config;

import io.quorate.api.HostPort;
import java.util.Optional;

/** Checks the addresses at which a node listens. */
final class ListenCheck {

    private ListenCheck() {}

    /**
     * The mistake in an address, as a phrase to print after the setting's key; empty if there is
     * none.
     *
     * @param mayExpose whether the address may be reachable from other machines
     */
    static Optional<String> problem(String text, boolean mayExpose) {
        Optional<HostPort> address = HostPort.findLenient(text);
        if (address.isEmpty()) {
            return Optional.of("must be host:port, such as localhost:50051, not '" + text + "'");
        }
        return mayExpose || HostPort.isLoopback(address.get().host())
                ? Optional.empty()
                : Optional.of(reachable(text));
    }

    /** The error for an address that other machines could reach without encryption. */
    static String reachable(String text) {
        return "'"
                + text
                + "' can be reached from other machines, without encryption; set "
                + ConfigSchema.INSECURE
                + " = true if that is meant";
    }
}
