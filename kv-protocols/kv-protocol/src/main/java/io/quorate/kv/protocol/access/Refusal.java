package io.quorate.kv.protocol.access;

/**
 * Refused requests that differ only in their times and clients.
 *
 * @param id increases with each new kind of refusal at a node
 * @param who the last client
 */
public record Refusal(
        long id,
        Requester who,
        Reason reason,
        String action,
        String object,
        long count,
        long firstMillis,
        long lastMillis) {

    /** What the user lacked. */
    public enum Reason {
        /** A valid password, token or certificate. */
        LOGIN,
        /** The right to a command or method. */
        COMMAND,
        KEY,
        CHANNEL,
        DATABASE
    }
}
