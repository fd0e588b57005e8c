package io.quorate.kv.resp.command;

import io.quorate.kv.protocol.namespace.NamespaceRouter;
import java.util.Map;

/**
 * Why a connection comes to a namespace, and what its client has set before.
 *
 * @param labels the client's name, and its library's name and version
 */
public record Arrival(
        String namespace, Reason reason, boolean resp3, int database, ReplyMode replies, Map<String, String> labels) {

    /** What has brought the connection. */
    public enum Reason {
        /** It is new at the namespace's own port, and never leaves. */
        OWN_PORT,
        /** It is new at the shared port. */
        SHARED_PORT,
        /** Its next request is a login to this namespace. */
        LOGIN,
        /** Its next request is a login to a namespace that does not exist. */
        UNKNOWN_LOGIN
    }

    public Arrival {
        labels = Map.copyOf(labels);
    }

    /** The arrival of a new connection. */
    public Arrival(String namespace, Reason reason) {
        this(namespace, reason, false, 0, ReplyMode.ON, Map.of());
    }

    /** Where this login is refused, if its namespace does not exist. */
    public Arrival asUnknown() {
        return new Arrival(NamespaceRouter.DEFAULT, Reason.UNKNOWN_LOGIN, resp3, database, replies, labels);
    }
}
