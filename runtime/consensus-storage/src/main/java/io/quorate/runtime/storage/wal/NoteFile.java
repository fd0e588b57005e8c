package io.quorate.runtime.storage.wal;

import io.quorate.api.Bytes;
import io.quorate.api.ConsensusError;
import io.quorate.runtime.platform.Disk;
import io.quorate.runtime.platform.DiskFile;
import io.quorate.runtime.support.Checksums;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.UUID;
import java.util.regex.Pattern;

/**
 * Stores a group's metadata record ({@link io.quorate.api.Storage#note}) in a checksummed file that is replaced
 * atomically.
 */
public final class NoteFile {

    public static final int BYTES_MAX = 16 << 20;

    private static final long MAGIC = 0x0045_544f_4e52_4f51L;
    private static final int HEADER_BYTES = 3 * Long.BYTES + Integer.BYTES;
    private static final String PREFIX = "note-";
    private static final Pattern NAME = Pattern.compile(PREFIX + "[0-9]{1,10}");

    private NoteFile() {}

    public static boolean isName(String name) {
        return NAME.matcher(name).matches();
    }

    private static String name(int group) {
        return PREFIX + group;
    }

    public static void checkSize(Bytes note) {
        if (note.size() > BYTES_MAX) {
            throw new ConsensusError.TooLarge("note", note.size(), BYTES_MAX).asException();
        }
    }

    public static void write(Disk disk, UUID incarnation, int group, Bytes note, Redundancy redundancy)
            throws IOException {
        ByteBuffer out = WalFormat.allocate(HEADER_BYTES + note.size() + Integer.BYTES);
        out.putLong(MAGIC);
        out.putLong(incarnation.getMostSignificantBits());
        out.putLong(incarnation.getLeastSignificantBits());
        out.putInt(group);
        note.copyTo(out);
        out.putInt(Checksums.ofPrefix(out, out.position()));
        redundancy.write(disk, name(group), out.flip());
    }

    /**
     * Reads a group's metadata record; empty if none was ever written.
     *
     * @throws io.quorate.api.ConsensusException with {@link ConsensusError.Corrupt} if the file is damaged
     */
    public static Optional<Bytes> read(Disk disk, UUID incarnation, int group) throws IOException {
        String name = name(group);
        if (!disk.exists(name)) {
            return Optional.empty();
        }
        String where = disk.description() + "/" + name;
        ByteBuffer in;
        try (DiskFile file = disk.open(name, false)) {
            long size = file.size();
            if (size < HEADER_BYTES + Integer.BYTES || size > HEADER_BYTES + BYTES_MAX + Integer.BYTES) {
                throw corrupt(where, "its size of " + size + " bytes is out of range");
            }
            in = WalFormat.allocate((int) size);
            file.read(0, in);
            in.flip();
        }
        int end = in.limit() - Integer.BYTES;
        if (end < HEADER_BYTES || in.getInt(end) != Checksums.ofPrefix(in, end)) {
            throw corrupt(where, "its checksum is wrong");
        }
        boolean ours = in.getLong() == MAGIC
                && in.getLong() == incarnation.getMostSignificantBits()
                && in.getLong() == incarnation.getLeastSignificantBits()
                && in.getInt() == group;
        if (!ours) {
            throw corrupt(where, "it is not a metadata record of this storage");
        }
        byte[] note = new byte[end - HEADER_BYTES];
        in.get(note);
        return Optional.of(Bytes.wrap(note));
    }

    /**
     * Verifies the metadata records of all groups.
     *
     * @throws io.quorate.api.ConsensusException with {@link ConsensusError.Corrupt} if one is damaged
     */
    public static void checkAll(Disk disk, UUID incarnation) throws IOException {
        for (String name : disk.list()) {
            if (isName(name)) {
                long group = Long.parseLong(name.substring(PREFIX.length()));
                if (group <= Integer.MAX_VALUE) {
                    read(disk, incarnation, (int) group);
                }
            }
        }
    }

    private static RuntimeException corrupt(String where, String detail) {
        return new ConsensusError.Corrupt(where, 0, detail).asException();
    }
}
