package io.quorate.kv.resp.program.wire;

/** An error reply. Its message begins with the code that clients look for, such as {@code ERR}. */
public final class RespError extends RuntimeException {

    private static final long serialVersionUID = 1L;

    private final boolean isOutage;

    public RespError(String message) {
        this(message, false);
    }

    private RespError(String message, boolean isOutage) {
        super(message, null, false, false);
        this.isOutage = isOutage;
    }

    /** The error {@code CLUSTERDOWN}: the node cannot serve now, but a later retry may succeed. */
    public static RespError outage(String reason) {
        return new RespError("CLUSTERDOWN " + reason, true);
    }

    public static RespError syntax() {
        return new RespError("ERR syntax error");
    }

    public static RespError wrongType() {
        return new RespError("WRONGTYPE Operation against a key holding the wrong kind of value");
    }

    public static RespError arity(String command) {
        return new RespError("ERR wrong number of arguments for '" + command + "' command");
    }

    /** The error for a size that exceeds the limit of a server setting. */
    public static RespError tooLarge(String what, long bytesMax, String setting) {
        return new RespError(
                "ERR " + what + " exceeds maximum allowed size of " + bytesMax + " bytes; raise " + setting);
    }

    /** Whether this error was created by {@link #outage}. */
    public boolean isOutage() {
        return isOutage;
    }
}
