package io.quorate.kv.resp.program.data;

import io.quorate.api.Bytes;
import io.quorate.kv.resp.program.wire.RespError;
import io.quorate.kv.resp.program.wire.Text;

/**
 * Why a user may not run a request.
 *
 * @param object the key, channel or database that the request names; empty for a command
 */
public record Denial(Reason reason, String command, Bytes object) {

    /** What the user lacks the right to. */
    public enum Reason {
        COMMAND,
        KEY,
        CHANNEL,
        DATABASE
    }

    public static Denial ofCommand(String command) {
        return new Denial(Reason.COMMAND, command, Bytes.EMPTY);
    }

    public RespError error() {
        return new RespError("NOPERM this user has no permissions to "
                + switch (reason) {
                    case COMMAND -> "run the '" + command + "' command";
                    case KEY -> "access one of the keys used as arguments";
                    case CHANNEL -> "access one of the channels used as arguments";
                    case DATABASE -> "access database " + Text.of(object);
                });
    }
}
