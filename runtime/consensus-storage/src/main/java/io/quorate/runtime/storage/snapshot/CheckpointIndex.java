package io.quorate.runtime.storage.snapshot;

import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * The list of a checkpoint's files. The snapshot file stores this list instead of the state.
 *
 * <p>Format, as {@link DataOutputStream} writes it: the format's name, the number of files, and the fields of each
 * {@link Copy}.
 *
 * @param format the name of a {@link io.quorate.api.CheckpointFormat}
 * @param copies ordered by number
 */
public record CheckpointIndex(String format, List<Copy> copies) {

    /**
     * The copy of one file. Successive checkpoints share the copy while its original is unchanged.
     *
     * @param number unique within the group, and part of the copy's file name
     * @param original the name of the original file
     * @param modifiedNanos the modification time of the original
     */
    public record Copy(long number, String original, long modifiedNanos, long size, int crc32c) {}

    public CheckpointIndex {
        copies = copies.stream().sorted(Comparator.comparingLong(Copy::number)).toList();
    }

    public void writeTo(OutputStream target) throws IOException {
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

    /** Decodes an index. The caller has verified the checksum of the bytes. */
    public static CheckpointIndex decode(byte[] bytes) throws IOException {
        DataInputStream in = new DataInputStream(new ByteArrayInputStream(bytes));
        String format = in.readUTF();
        List<Copy> copies = new ArrayList<>();
        for (int left = in.readInt(); left > 0; left--) {
            copies.add(new Copy(in.readLong(), in.readUTF(), in.readLong(), in.readLong(), in.readInt()));
        }
        return new CheckpointIndex(format, copies);
    }
}
