package io.quorate.runtime.session;

import io.quorate.api.Bytes;
import io.quorate.runtime.support.Fields;

/**
 * A decided command, together with the group's verdict that one of its {@linkplain Step steps} is skipped. It never is
 * in an engine's log: it replaces the command on its way to the state, and so in backups. It begins as a
 * {@link SessionCommand} does, with a kind of its own. Internal.
 *
 * @param index see {@link Step#index}
 * @param result what the caller gets
 * @param shedUpTo the later commands up to this position are refused; 0 for none
 * @param command the command as it was decided, or a further one of these
 * @hidden
 */
public record RejectedCommand(int index, Bytes result, long shedUpTo, Bytes command) {

    private static final byte KIND = 12;

    public Bytes encode() {
        return Fields.write(out -> {
            out.writeLong(SessionCommand.MARK_BITS);
            out.writeByte(KIND);
            out.writeInt(index);
            Fields.bytes(out, result);
            out.writeLong(shedUpTo);
            Fields.bytes(out, command);
        });
    }

    /** Whether a command that begins with {@link SessionCommand#MARK} is one of these. */
    static boolean isOne(Bytes marked) {
        return SessionCommand.kindOf(marked) == KIND;
    }

    /** @throws IllegalArgumentException if the command is malformed */
    static RejectedCommand decode(Bytes encoded) {
        return Fields.read(
                encoded.slice(ContextCommand.HEADER_BYTES, encoded.size()),
                in -> new RejectedCommand(in.readInt(), Fields.bytes(in), in.readLong(), Fields.bytes(in)));
    }
}
