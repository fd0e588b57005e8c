package io.quorate.runtime.storage;

import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * The list of a checkpoint's files. It takes the place of the state in the snapshot's own file.
 *
 * <p>Format, as {@link DataOutputStream} writes it: the format's name, the number of files, and the
 * fields of each.
 *
 * @param format the name of a {@link io.quorate.api.CheckpointFormat}
 * @param copies in the order of their numbers
 */
record CheckpointIndex(String format, List<Copy> copies) {

    /**
     * The copy of one file. Successive checkpoints share it.
     *
     * @param number unique in its group; part of the copy's name
     * @param original the name of the original file
     * @param modifiedNanos the original's time of modification
     */
    record Copy(long number, String original, long modifiedNanos, long size, int crc32c) {}

    CheckpointIndex {
        copies = copies.stream().sorted(Comparator.comparingLong(Copy::number)).toList();
    }

    void writeTo(OutputStream target) throws IOException {
        DataOutputStream out = new DataOutputStream(target);
        out.writeUTF(format);
        out.writeInt(copies.size());
        for (Copy copy : copies) {
            out.writeLong(copy.number());
            out.writeUTF(copy.original());
            out.writeLong(copy.modifiedNanos());
            out.writeLong(copy.size());
            out.writeInt(copy.crc32c());
        }
    }

    /** Reads bytes whose checksum was verified. */
    static CheckpointIndex decode(byte[] bytes) throws IOException {
        DataInputStream in = new DataInputStream(new ByteArrayInputStream(bytes));
        String format = in.readUTF();
        List<Copy> copies = new ArrayList<>();
        for (int left = in.readInt(); left > 0; left--) {
            copies.add(
                    new Copy(
                            in.readLong(),
                            in.readUTF(),
                            in.readLong(),
                            in.readLong(),
                            in.readInt()));
        }
        return new CheckpointIndex(format, copies);
    }
}
