package io.quorate.backup.archive;

import io.quorate.api.Bytes;
import io.quorate.api.Decision;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.CRC32C;

/**
 * An applied command, in a node's spool or in a {@link LogObject}. Its bytes are, big-endian: the position, the epoch
 * and the time as longs, the command's length as an int, the command, and the CRC-32C of all those.
 *
 * @param timeMillis when it was proposed or, if that is unknown, applied
 */
public record LoggedCommand(Decision decision, long timeMillis) {
    private static final int HEADER_BYTES = 3 * Long.BYTES + Integer.BYTES;

    public long position() {
        return decision.position();
    }

    public int size() {
        return HEADER_BYTES + decision.command().size() + Integer.BYTES;
    }

    /** A checksum that is the same on all replicas of a history. */
    public int fingerprint() {
        CRC32C crc = new CRC32C();
        crc.update(ByteBuffer.allocate(Long.BYTES).putLong(0, position()));
        decision.command().update(crc);
        return (int) crc.getValue();
    }

    public void writeTo(DataOutputStream out) throws IOException {
        Bytes command = decision.command();
        byte[] header = new byte[HEADER_BYTES];
        ByteBuffer.wrap(header)
                .putLong(position())
                .putLong(decision.epoch())
                .putLong(timeMillis)
                .putInt(command.size());
        CRC32C crc = new CRC32C();
        crc.update(header);
        command.update(crc);
        out.write(header);
        command.writeTo(out);
        out.writeInt((int) crc.getValue());
    }

    /** Reads commands up to the end, or up to the first that is cut or damaged. */
    public static List<LoggedCommand> readIntact(Bytes bytes) {
        List<LoggedCommand> commands = new ArrayList<>();
        ByteBuffer in = bytes.asByteBuffer();
        while (in.remaining() >= HEADER_BYTES + Integer.BYTES) {
            int begin = in.position();
            long position = in.getLong();
            long epoch = in.getLong();
            long timeMillis = in.getLong();
            int length = in.getInt();
            if (length < 0 || length > in.remaining() - Integer.BYTES) {
                break;
            }
            int end = in.position() + length;
            CRC32C crc = new CRC32C();
            bytes.slice(begin, end).update(crc);
            if (in.position(end).getInt() != (int) crc.getValue()) {
                break;
            }
            commands.add(new LoggedCommand(new Decision(position, epoch, bytes.slice(end - length, end)), timeMillis));
        }
        return commands;
    }
}
