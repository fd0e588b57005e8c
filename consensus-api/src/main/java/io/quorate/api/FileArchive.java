package io.quorate.api;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * The format of a {@link FileSnapshot}. Its stream is a version, the number of files, and for each its name, size and
 * contents.
 */
public final class FileArchive implements CheckpointFormat {

    private static final int VERSION_1 = 0x51464131;
    private static final int BUFFER_BYTES = 64 << 10;

    /** For {@link java.util.ServiceLoader}. */
    public FileArchive() {}

    @Override
    public String name() {
        return "files";
    }

    @Override
    public String description() {
        return "the files of a directory, as they are";
    }

    /** Accepts all files, since their contents are opaque. The storage keeps their checksums. */
    @Override
    public void verify(long position, Map<String, Path> files, Set<String> copied) {}

    @Override
    public void export(long position, Map<String, Path> files, OutputStream out) throws IOException {
        DataOutputStream data = new DataOutputStream(out);
        data.writeInt(VERSION_1);
        data.writeInt(files.size());
        for (Map.Entry<String, Path> file : new TreeMap<>(files).entrySet()) {
            long size = Files.size(file.getValue());
            data.writeUTF(file.getKey());
            data.writeLong(size);
            try (InputStream in = Files.newInputStream(file.getValue())) {
                copy(in, out, size, file.getKey());
            }
        }
    }

    /** Writes the files of a stream into a directory, and syncs each. */
    static void read(InputStream in, Path directory) throws IOException {
        DataInputStream data = new DataInputStream(in);
        if (data.readInt() != VERSION_1) {
            throw new IOException("the snapshot was not written by a FileSnapshot of this version");
        }
        for (int left = data.readInt(); left > 0; left--) {
            String name = data.readUTF();
            if (!isFileName(name, directory)) {
                throw new IOException("the snapshot has a file named '" + name + "'");
            }
            try (FileOutputStream out =
                    new FileOutputStream(directory.resolve(name).toFile())) {
                copy(in, out, data.readLong(), name);
                out.getFD().sync();
            }
        }
    }

    private static boolean isFileName(String name, Path directory) {
        try {
            return directory.resolve(name).toFile().getName().equals(name);
        } catch (InvalidPathException e) {
            return false;
        }
    }

    private static void copy(InputStream in, OutputStream out, long size, String name) throws IOException {
        byte[] buffer = new byte[BUFFER_BYTES];
        for (long left = size; left > 0; ) {
            int count = in.read(buffer, 0, (int) Math.min(left, buffer.length));
            if (count < 0) {
                throw new EOFException("the file '" + name + "' ends " + left + " bytes early");
            }
            out.write(buffer, 0, count);
            left -= count;
        }
    }
}
