package io.quorate.backup.archive;

import io.quorate.api.Bytes;
import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;

/**
 * Consecutive commands of a group. Before encryption, its bytes are three lines of text and then the
 * {@link LoggedCommand}s. The lines are the format, the object's full name, so that no object can stand in for another,
 * and {@code previous}.
 *
 * @param previous the {@link LogName#path} of an object that reached up to this one when it was uploaded; empty if the
 *     log begins here, or had a gap already
 */
public record LogObject(LogName name, String previous, List<LoggedCommand> commands) {
    private static final String FORMAT = "quorate log 1";
    private static final int HEADER_BYTES_MAX = 2 << 10;

    Bytes encode(ArchiveId archive) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream(HEADER_BYTES_MAX
                + commands.stream().mapToInt(LoggedCommand::size).sum());
        DataOutputStream out = new DataOutputStream(bytes);
        out.writeBytes(FORMAT + "\n" + archive.nameOf(name.path()) + "\n" + previous + "\n");
        for (LoggedCommand command : commands) {
            command.writeTo(out);
        }
        return Bytes.wrap(bytes.toByteArray());
    }

    static LogObject decode(ArchiveId archive, LogName name, byte[] bytes) throws DamagedObjectException {
        String object = archive.nameOf(name.path());
        String[] lines = new String(bytes, 0, Math.min(bytes.length, HEADER_BYTES_MAX), StandardCharsets.ISO_8859_1)
                .split("\n", 4);
        if (lines.length < 4 || !lines[0].equals(FORMAT)) {
            throw new DamagedObjectException(object, "was changed, or needs a newer version of Quorate");
        }
        int begin = lines[0].length() + lines[1].length() + lines[2].length() + 3;
        List<LoggedCommand> commands = LoggedCommand.readIntact(Bytes.wrap(bytes, begin, bytes.length - begin));
        if (!lines[1].equals(object)
                || commands.isEmpty()
                || !LogName.of(name.after(), commands, name.isDestructive()).equals(name)
                || !areInOrder(name.after(), commands)) {
            throw new DamagedObjectException(object, "has the content of another object");
        }
        return new LogObject(name, LogName.parse(lines[2]).map(LogName::path).orElse(""), commands);
    }

    private static boolean areInOrder(long after, List<LoggedCommand> commands) {
        long position = after;
        for (LoggedCommand command : commands) {
            if (command.position() <= position) {
                return false;
            }
            position = command.position();
        }
        return true;
    }
}
