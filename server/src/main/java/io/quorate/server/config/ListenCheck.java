package io.quorate.server.config;

import io.quorate.api.HostPort;
import io.quorate.config.reader.ReplicaKeys;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * Checks the addresses at which a node listens. Beyond loopback, a port needs both encryption and authentication,
 * unless {@code server.insecure} is set.
 *
 * @param lack what the port lacks for that, and the settings that supply it; empty if nothing
 */
record ListenCheck(String lack) {

    /** Accepts every well-formed address. */
    static final ListenCheck ANYWHERE = new ListenCheck("");

    /**
     * The check for the ports of clients, including the own ports of namespaces. Stored users do not count, since a new
     * or restored cluster may have none.
     *
     * @param text returns the value of a key
     */
    static ListenCheck ofClients(UnaryOperator<String> text) {
        boolean needsCertificates = !text.apply(ConfigSchema.TLS_TRUST).isEmpty()
                && !text.apply(ConfigSchema.TLS_CLIENTS).equals(ConfigSchema.OPTIONAL);
        if (isInsecure(text)) {
            return ANYWHERE;
        }
        if (text.apply(ConfigSchema.TLS_CERTIFICATE).isEmpty()) {
            return withoutEncryption(ConfigSchema.TLS_CERTIFICATE, text);
        }
        return hasUsers(text) || needsCertificates
                ? ANYWHERE
                : new ListenCheck("and admits everybody; set %s, require certificates with %s"
                        .formatted(ReplicaKeys.USERS, ConfigSchema.TLS_TRUST));
    }

    /** The check for the pages, which only a users file closes. */
    static ListenCheck ofPages(UnaryOperator<String> text) {
        if (isInsecure(text)) {
            return ANYWHERE;
        }
        if (!text.apply(ConfigSchema.HTTP_TLS).equals("true")) {
            return withoutEncryption(ConfigSchema.HTTP_TLS, text);
        }
        return hasUsers(text)
                ? ANYWHERE
                : new ListenCheck("and shows the pages to everybody; set %s, give %s a loopback address"
                        .formatted(ReplicaKeys.USERS, ConfigSchema.HTTP_LISTEN));
    }

    private static ListenCheck withoutEncryption(String key, UnaryOperator<String> text) {
        return new ListenCheck("without encryption; set " + key + (hasUsers(text) ? "" : " and " + ReplicaKeys.USERS));
    }

    private static boolean isInsecure(UnaryOperator<String> text) {
        return text.apply(ReplicaKeys.INSECURE).equals("true");
    }

    private static boolean hasUsers(UnaryOperator<String> text) {
        return !text.apply(ReplicaKeys.USERS).isEmpty();
    }

    /** The mistake in an address, as a phrase to print after the setting's key; empty if there is none. */
    Optional<String> problem(String text) {
        Optional<HostPort> address = HostPort.findLenient(text);
        if (address.isEmpty()) {
            return Optional.of("must be host:port, such as localhost:50051, not '" + text + "'");
        }
        return exposure(address.get().host(), text);
    }

    /** As {@link #problem}, for a host without a port. */
    Optional<String> problemOfHost(String host) {
        return exposure(host, host);
    }

    private Optional<String> exposure(String host, String shown) {
        return lack.isEmpty() || HostPort.isLoopback(host)
                ? Optional.empty()
                : Optional.of("'%s' can be reached from other machines, %s, or set %s = true if that is meant"
                        .formatted(shown, lack, ReplicaKeys.INSECURE));
    }
}
