package io.quorate.runtime.backup;

import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.LongConsumer;

/**
 * Internal: one file with the backups of several namespaces, in version 2 of the {@link BackupFormat}. It is written
 * and read from front to back, so it may be a pipe.
 */
public final class BackupBundle {
    private static final byte[] START = ByteBuffer.allocate(Long.BYTES + Integer.BYTES)
            .putLong(BackupFormat.MAGIC)
            .putInt(BackupFormat.BUNDLE_VERSION)
            .array();

    private BackupBundle() {}

    /** Writes the backups of namespaces, one after the other. */
    public static final class Writer {
        private final BackupWriter.Target file;
        private final boolean hasSeveral;
        private final MessageDigest names = BackupFormat.newHash();

        /** @param hasSeveral false to write a single backup as it is, which all releases can read */
        public Writer(BackupWriter.Target file, boolean hasSeveral) throws IOException {
            this.file = file;
            this.hasSeveral = hasSeveral;
            if (hasSeveral) {
                file.out().write(START);
            }
        }

        /** Begins a namespace. Write its whole backup to the result before the next call. */
        public BackupWriter.Target next(String namespace) throws IOException {
            if (hasSeveral) {
                byte[] name = withLength(namespace.getBytes(StandardCharsets.UTF_8));
                names.update(name);
                file.out().write(name);
            }
            return new BackupWriter.Target() {
                @Override
                public OutputStream out() {
                    return file.out();
                }

                @Override
                public void publish() {
                    // The file is complete only after its last namespace.
                }
            };
        }

        /** Ends and publishes the file. */
        public void finish() throws IOException {
            if (hasSeveral) {
                file.out().write(withLength(new byte[0]));
                file.out().write(names.digest());
            }
            file.publish();
        }
    }

    private static byte[] withLength(byte[] name) {
        return ByteBuffer.allocate(Short.BYTES + name.length)
                .putShort((short) name.length)
                .put(name)
                .array();
    }

    /** Whether a stream begins as a bundle. It consumes nothing. */
    public static boolean isIn(BufferedInputStream in) throws IOException {
        in.mark(START.length);
        byte[] start = in.readNBytes(START.length);
        in.reset();
        return Arrays.equals(start, START);
    }

    /**
     * Copies each backup of a bundle into a file of its own, and verifies them all.
     *
     * @param bundle a stream for which {@link #isIn} holds
     * @param source names the bundle in errors
     * @param folder takes the files
     * @param progress receives the number of bytes of state that are copied so far
     * @return the backups by namespace, in the order of the bundle; at least one
     * @throws IOException if any part is damaged or missing
     */
    public static Map<String, BackupFile> unpack(InputStream bundle, String source, Path folder, LongConsumer progress)
            throws IOException {
        DataInputStream in = new DataInputStream(bundle);
        Map<String, BackupFile> backups = new LinkedHashMap<>();
        MessageDigest names = BackupFormat.newHash();
        try {
            in.skipNBytes(START.length);
            long copied = 0;
            for (byte[] name = readName(in); name.length > 0; name = readName(in)) {
                names.update(withLength(name));
                String namespace = new String(name, StandardCharsets.UTF_8);
                // The names are not verified yet, so none becomes part of a path.
                Path file = folder.resolve(backups.size() + ".backup");
                long before = copied;
                BackupFile backup = unpackOne(
                        in, file, "namespace " + namespace + " in " + source, done -> progress.accept(before + done));
                backups.put(namespace, backup);
                copied += backup.info().size();
            }
            if (backups.isEmpty() || !Arrays.equals(in.readNBytes(BackupFormat.HASH_BYTES + 1), names.digest())) {
                throw new IOException(source + " is damaged: its list of namespaces is wrong");
            }
            return backups;
        } catch (EOFException e) {
            throw new IOException(source + " is damaged: it ends too early", e);
        }
    }

    private static byte[] readName(DataInputStream in) throws IOException {
        byte[] name = new byte[in.readUnsignedShort()];
        in.readFully(name);
        return name;
    }

    private static BackupFile unpackOne(DataInputStream in, Path file, String part, LongConsumer progress)
            throws IOException {
        byte[] prologue = new byte[BackupFormat.PROLOGUE_BYTES];
        in.readFully(prologue);
        int length = ByteBuffer.wrap(prologue).getInt(START.length);
        if (length < 0 || length > BackupFormat.HEADER_BYTES_MAX) {
            throw new IOException(part + " is damaged: its header is wrong");
        }
        byte[] header = new byte[length];
        in.readFully(header);
        long rest = stateBytes(header) + BackupFormat.HASH_BYTES;
        try (OutputStream out = Files.newOutputStream(file)) {
            out.write(prologue);
            out.write(header);
            new BackupFile.Prefix(in, Math.max(0, rest), progress).transferTo(out);
        }
        try {
            return BackupFile.open(file, done -> {});
        } catch (IOException e) {
            throw new IOException(String.valueOf(e.getMessage()).replace(file.toString(), part), e);
        }
    }

    /** 0 for a malformed header, which {@link BackupFile#open} then reports. */
    private static long stateBytes(byte[] header) {
        try {
            return BackupInfo.decode(header).size();
        } catch (IOException e) {
            return 0;
        }
    }
}
