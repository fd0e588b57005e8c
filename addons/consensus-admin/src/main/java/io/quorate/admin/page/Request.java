package io.quorate.admin.page;

import io.quorate.admin.access.Caller;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * An HTTP request.
 *
 * @param method in upper case
 * @param path decoded
 * @param query the text after the question mark, not decoded; null if there is none
 * @param host the {@code Host} header
 * @param caller the client
 */
public record Request(String method, String path, @Nullable String query, String host, Caller caller) {

    /** Whether the request only reads. */
    boolean reads() {
        return method.equals("GET") || method.equals("HEAD");
    }

    /** A parameter of the query, not decoded. */
    public Optional<String> parameter(String name) {
        if (query == null) {
            return Optional.empty();
        }
        for (String pair : query.split("&", -1)) {
            if (pair.startsWith(name + "=")) {
                return Optional.of(pair.substring(name.length() + 1));
            }
        }
        return Optional.empty();
    }

    /** A numeric parameter; 0 if it is absent, empty if it is not a number. */
    Optional<Long> number(String name) {
        try {
            return Optional.of(Long.parseLong(parameter(name).orElse("0")));
        } catch (NumberFormatException e) {
            return Optional.empty();
        }
    }

    public Request withPath(String other) {
        return new Request(method, other, query, host, caller);
    }
}
