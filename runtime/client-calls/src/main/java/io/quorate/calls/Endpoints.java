package io.quorate.calls;

import io.quorate.api.HostPort;
import java.net.URI;
import java.net.URISyntaxException;

/** Checks the addresses that a client is given, by its user or by a node. */
public final class Endpoints {

    private Endpoints() {}

    /** Whether {@code text} is {@code host:port}, with a port from 1 to 65,535. */
    public static boolean isOne(String text) {
        return HostPort.findLenient(text)
                .filter(endpoint -> endpoint.port() > 0)
                .isPresent();
    }

    /**
     * Parses an endpoint.
     *
     * @throws IllegalArgumentException if it is not {@code host:port}, or its host contains characters that no host
     *     name can have
     */
    public static HostPort parse(String text) {
        HostPort endpoint = HostPort.findLenient(text)
                .orElseThrow(() -> new IllegalArgumentException(
                        "endpoint '" + text + "' is not host:port, such as localhost:50051"));
        if (!isCallable(endpoint)) {
            throw new IllegalArgumentException(
                    "endpoint '" + text + "' cannot be called: '" + endpoint.host() + "' is no host");
        }
        return endpoint;
    }

    private static boolean isCallable(HostPort endpoint) {
        try {
            return new URI("//" + endpoint).getRawAuthority() != null;
        } catch (URISyntaxException e) {
            return false;
        }
    }
}
