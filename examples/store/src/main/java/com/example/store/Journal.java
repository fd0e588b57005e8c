package com.example.store;

import io.quorate.api.Bytes;
import io.quorate.api.StateSnapshot;
import io.quorate.kv.KvOperationCodec;
import io.quorate.kv.KvStore;
import io.quorate.kv.PositionedOperation;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.CRC32C;

/**
 * The files of a store: {@code state-N} holds a snapshot, and {@code changes-N} the operations
 * after it. The pair with the highest number is the current one.
 *
 * <p>All operations of one {@link KvStore#apply} are one record with a checksum, so a crash keeps
 * all of them or none.
 */
final class Journal implements AutoCloseable {

    private static final int HEADER_BYTES = 2 * Integer.BYTES;

    private final Path directory;
    private final boolean syncsEach;
    private long number;
    private FileChannel changes;
    private IOException failure;

    /**
     * @param syncsEach whether each record has to be on the disk when it is written
     */
    Journal(Path directory, boolean syncsEach) throws IOException {
        this.directory = directory;
        this.syncsEach = syncsEach;
        try (Stream<Path> files = Files.list(directory)) {
            number =
                    files.map(file -> file.getFileName().toString())
                            .filter(name -> name.startsWith("state-"))
                            .mapToLong(name -> Long.parseLong(name.substring("state-".length())))
                            .max()
                            .orElse(0);
        }
    }

    private Path file(String kind, long ofNumber) {
        return directory.resolve(kind + "-" + ofNumber);
    }

    /**
     * Loads the current files into {@code memory}, and starts a new pair of files with the result.
     */
    void replay(KvStore memory) throws IOException {
        if (number > 0) {
            try (DataInputStream in = reading(file("state", number))) {
                memory.restore(in.readLong(), in);
            }
            try (DataInputStream in = reading(file("changes", number))) {
                while (replayOne(in, memory)) {}
            }
        }
        try (StateSnapshot state = memory.snapshot()) {
            beginWith(state);
        }
    }

    private static DataInputStream reading(Path file) throws IOException {
        return new DataInputStream(new BufferedInputStream(Files.newInputStream(file)));
    }

    /**
     * Applies the next record. Returns false at the end of the file, or at a record that a crash
     * has left incomplete.
     */
    private static boolean replayOne(DataInputStream in, KvStore memory) throws IOException {
        byte[] record;
        try {
            int size = in.readInt();
            int checksum = in.readInt();
            record = in.readNBytes(Math.max(0, size));
            if (size < Long.BYTES || record.length < size || checksum(record) != checksum) {
                return false;
            }
        } catch (EOFException e) {
            return false;
        }
        DataInputStream data = new DataInputStream(new ByteArrayInputStream(record));
        memory.skipTo(data.readLong());
        List<PositionedOperation> operations = new ArrayList<>();
        while (data.available() > 0) {
            long position = data.readLong();
            Bytes operation = Bytes.wrap(data.readNBytes(data.readInt()));
            operations.add(new PositionedOperation(position, KvOperationCodec.decode(operation)));
        }
        memory.apply(operations);
        return true;
    }

    private static int checksum(byte[] record) {
        CRC32C checksum = new CRC32C();
        checksum.update(record);
        return (int) checksum.getValue();
    }

    /**
     * Replaces the current files by a snapshot. Renaming the snapshot's file is the commit point.
     */
    synchronized void beginWith(StateSnapshot state) throws IOException {
        long next = number + 1;
        Path draft = directory.resolve("draft");
        try (FileOutputStream file = new FileOutputStream(draft.toFile())) {
            DataOutputStream out = new DataOutputStream(new BufferedOutputStream(file));
            out.writeLong(state.position());
            state.writeTo(out);
            out.flush();
            file.getFD().sync();
        }
        FileChannel begun =
                FileChannel.open(
                        file("changes", next),
                        StandardOpenOption.CREATE,
                        StandardOpenOption.TRUNCATE_EXISTING,
                        StandardOpenOption.WRITE);
        Files.move(draft, file("state", next), StandardCopyOption.ATOMIC_MOVE);
        try (FileChannel names = FileChannel.open(directory)) {
            names.force(true);
        }
        if (changes != null) {
            changes.close();
        }
        changes = begun;
        Files.deleteIfExists(file("state", number));
        Files.deleteIfExists(file("changes", number));
        number = next;
    }

    /**
     * Writes operations.
     *
     * @param before the position of the store before them
     */
    synchronized void append(long before, List<PositionedOperation> operations) {
        ByteArrayOutputStream record = new ByteArrayOutputStream();
        DataOutputStream out = new DataOutputStream(record);
        try {
            out.writeLong(before);
            for (PositionedOperation positioned : operations) {
                Bytes operation = KvOperationCodec.encode(positioned.operation());
                out.writeLong(positioned.position());
                out.writeInt(operation.size());
                operation.writeTo(out);
            }
            write(record.toByteArray());
        } catch (IOException e) {
            throw failed(e);
        }
    }

    private void write(byte[] record) throws IOException {
        if (failure != null) {
            throw new IOException("an earlier write failed", failure);
        }
        ByteBuffer bytes = ByteBuffer.allocate(HEADER_BYTES + record.length);
        bytes.putInt(record.length).putInt(checksum(record)).put(record).flip();
        while (bytes.hasRemaining()) {
            changes.write(bytes);
        }
        if (syncsEach) {
            changes.force(false);
        }
    }

    /**
     * Makes the written records durable. A failed sync is never retried, since data may be lost.
     */
    synchronized void sync() {
        try {
            if (failure != null) {
                throw new IOException("an earlier write failed", failure);
            }
            changes.force(false);
        } catch (IOException e) {
            throw failed(e);
        }
    }

    private UncheckedIOException failed(IOException e) {
        failure = e;
        return new UncheckedIOException("cannot write to " + directory, e);
    }

    synchronized boolean isOpen() {
        return changes.isOpen();
    }

    @Override
    public synchronized void close() {
        if (isOpen()) {
            try (FileChannel closing = changes) {
                closing.force(false);
            } catch (IOException e) {
                throw failed(e);
            }
        }
    }
}
