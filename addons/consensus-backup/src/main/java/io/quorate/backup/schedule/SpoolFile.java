package io.quorate.backup.schedule;

import io.quorate.api.Bytes;
import io.quorate.api.Decision;
import io.quorate.backup.archive.LoggedCommand;
import java.io.BufferedOutputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * One file of a {@link CommandSpool}, with all commands after a position. It has the ID of its storage as
 * {@link DataOutputStream#writeUTF} writes it, that position and its complement as longs, and then
 * {@link LoggedCommand}s. One with the epoch -1 stands for positions without a command. Not thread-safe.
 */
final class SpoolFile {
    private static final long SKIP_EPOCH = -1;
    private static final int BUFFER_BYTES = 16 << 10;

    private final Path path;
    private final long after;
    private final int headerBytes;
    private long size;
    private long lastCommand;
    private long end;

    /** Null once nothing more is written. */
    private @Nullable DataOutputStream out;

    private SpoolFile(Path path, long after, int headerBytes) {
        this.path = path;
        this.after = after;
        this.headerBytes = headerBytes;
        this.size = headerBytes;
        this.lastCommand = after;
        this.end = after;
    }

    /** Creates a file for the commands after a position. */
    static SpoolFile create(Path path, String storage, long after) throws IOException {
        byte[] header = headerOf(storage, after);
        SpoolFile file = new SpoolFile(path, after, header.length);
        // A stream, since an interrupt of the apply thread would close a channel.
        file.out = new DataOutputStream(new BufferedOutputStream(new FileOutputStream(path.toFile()), BUFFER_BYTES));
        file.out.write(header);
        return file;
    }

    private static byte[] headerOf(String storage, long after) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        DataOutputStream out = new DataOutputStream(bytes);
        out.writeUTF(storage);
        out.writeLong(after);
        out.writeLong(~after);
        return bytes.toByteArray();
    }

    /** Reads a file as far as it is intact; empty if it is not one of this storage. */
    static Optional<SpoolFile> recover(Path path, String storage) throws IOException {
        Bytes bytes = Bytes.wrap(Files.readAllBytes(path));
        int headerBytes = headerOf(storage, 0).length;
        long after = bytes.size() < headerBytes ? 0 : bytes.getLong(headerBytes - 2 * Long.BYTES);
        if (!bytes.startsWith(Bytes.wrap(headerOf(storage, after)))) {
            return Optional.empty();
        }
        SpoolFile file = new SpoolFile(path, after, headerBytes);
        LoggedCommand.readIntact(bytes.slice(headerBytes, bytes.size())).forEach(file::count);
        return Optional.of(file);
    }

    /** Removes the records after a position, up to which the file must reach. */
    SpoolFile cutAfter(long position) throws IOException {
        finish();
        Bytes bytes = Bytes.wrap(Files.readAllBytes(path));
        if (bytes.size() < size) {
            throw new EOFException(path + " has become shorter");
        }
        List<LoggedCommand> records = LoggedCommand.readIntact(bytes.slice(headerBytes, bytes.size()));
        if (records.stream().noneMatch(record -> record.position() >= position)) {
            throw new IOException(path + " is damaged");
        }
        SpoolFile cut = new SpoolFile(path, after, headerBytes);
        records.stream().takeWhile(record -> record.position() <= position).forEach(cut::count);
        try (RandomAccessFile file = new RandomAccessFile(path.toFile(), "rw")) {
            file.setLength(cut.size);
        }
        return cut;
    }

    static LoggedCommand skipTo(long position) {
        return new LoggedCommand(new Decision(position, SKIP_EPOCH, Bytes.EMPTY), 0);
    }

    static boolean isSkip(LoggedCommand record) {
        return record.decision().epoch() == SKIP_EPOCH;
    }

    void append(LoggedCommand record) throws IOException {
        record.writeTo(Objects.requireNonNull(out));
        count(record);
    }

    private void count(LoggedCommand record) {
        size += record.size();
        end = record.position();
        lastCommand = isSkip(record) ? lastCommand : end;
    }

    /** Hands the bytes to the system, where a crash of the process does not lose them. */
    void flush() throws IOException {
        if (out != null) {
            out.flush();
        }
    }

    boolean isWritable() {
        return out != null;
    }

    void finish() throws IOException {
        DataOutputStream open = out;
        out = null;
        if (open != null) {
            open.close();
        }
    }

    Path path() {
        return path;
    }

    long after() {
        return after;
    }

    int headerBytes() {
        return headerBytes;
    }

    long size() {
        return size;
    }

    /** The position of its last command; {@link #after} if it has none. */
    long lastCommand() {
        return lastCommand;
    }

    /** The position up to which it has all commands. */
    long end() {
        return end;
    }
}
