package io.quorate.runtime.storage.wal;

import io.quorate.api.Bytes;
import io.quorate.fuzz.Parser;
import io.quorate.fuzz.Parts;
import io.quorate.fuzz.Samples;
import io.quorate.fuzz.Scratch;
import io.quorate.runtime.platform.Disk;
import io.quorate.runtime.platform.DiskFile;
import io.quorate.runtime.storage.OverlayDisk;
import io.quorate.runtime.storage.ReadOnlyDisk;
import io.quorate.runtime.support.Checksums;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * The files of a log as the parts of one input, without their padding. The first letter of a part says what it is. With
 * a small letter its checksums are repaired, with a capital they are not.
 *
 * <ul>
 *   <li>{@code m}, {@code n}: the manifest, a metadata record
 *   <li>{@code y}: a copy of the sync marker
 *   <li>{@code s}: the header of a further segment
 *   <li>{@code b}, {@code o}: a batch of that segment, an entry of its outline file
 *   <li>{@code c}: that segment is cut off here
 * </ul>
 */
public final class LogImage {

    public static final int SEGMENT_BYTES = 4 * WalFormat.SECTOR;

    private static final String NOTE = "note-0";
    private static final int SEGMENT_NUMBER_AT = 32;
    private static final int SEGMENT_SIZE_AT = 40;
    private static final int OUTLINE_HEADER = 28;

    private final Disk disk = emptyDisk();
    private long segment = 1;
    private long end = WalFormat.FIRST_BATCH;

    private LogImage() {}

    /** A disk in memory. */
    public static Disk emptyDisk() {
        return Parser.unrefused(() -> new OverlayDisk(new ReadOnlyDisk(Scratch.folder("empty"))));
    }

    public static Disk diskOf(Bytes input) throws IOException {
        LogImage image = new LogImage();
        for (Bytes part : Parts.split(input)) {
            int letter = Parts.kind(part);
            image.add(Character.toLowerCase(letter), Parts.body(part), Character.isLowerCase(letter));
        }
        return image.disk;
    }

    private void add(int letter, Bytes part, boolean repairs) throws IOException {
        switch (letter) {
            case 'm' -> append(Manifest.NAME, whole(part, repairs));
            case 'n' -> append(NOTE, whole(part, repairs));
            case 'y' -> append(SyncedMark.NAME, sector(part, repairs));
            case 's' -> addSegment(part, repairs);
            case 'b' -> addBatch(part, repairs);
            case 'o' -> append(outlineName(segment), outline(part, repairs));
            case 'c' -> segmentFile().setSize(end - Math.min(end, part.size()));
            default -> {}
        }
    }

    private void append(String name, ByteBuffer content) throws IOException {
        DiskFile file = disk.open(name, true);
        file.write(file.size(), content);
    }

    private DiskFile segmentFile() throws IOException {
        return disk.open(WalFormat.segmentName(segment), true);
    }

    private static String outlineName(long segment) {
        return "outline-" + WalFormat.hex(segment);
    }

    /** The bytes, cut or filled with zeros to this size. */
    public static ByteBuffer sized(Bytes bytes, long size) {
        return ByteBuffer.wrap(Arrays.copyOf(bytes.toByteArray(), (int) size)).order(ByteOrder.LITTLE_ENDIAN);
    }

    /** Bytes that end with the checksum of all the others. */
    public static ByteBuffer whole(Bytes part, boolean repairs) {
        ByteBuffer bytes = sized(part, part.size());
        int at = part.size() - Integer.BYTES;
        return repairs && at >= 0 ? bytes.putInt(at, Checksums.ofPrefix(bytes, at)) : bytes;
    }

    public static ByteBuffer sector(Bytes part, boolean repairs) {
        return whole(Bytes.wrap(sized(part, WalFormat.SECTOR).array()), repairs);
    }

    private void addSegment(Bytes part, boolean repairs) throws IOException {
        ByteBuffer header = sized(part, WalFormat.SECTOR);
        segment = header.getLong(SEGMENT_NUMBER_AT);
        end = WalFormat.FIRST_BATCH;
        // A start rightly takes time and space in proportion to a size that a segment can have.
        long size = header.getLong(SEGMENT_SIZE_AT);
        boolean isLarge = size > 1 << 16 && size <= Integer.MAX_VALUE;
        segmentFile().setSize(SEGMENT_BYTES);
        if (!isLarge) {
            segmentFile().write(0, sector(part, repairs));
        }
    }

    private void addBatch(Bytes part, boolean repairs) throws IOException {
        ByteBuffer batch = sized(part, WalFormat.toSector(part.size() + 1));
        if (repairs) {
            int at = WalFormat.BATCH_HEADER;
            while (at + WalFormat.RECORD_HEADER <= batch.limit()) {
                int length = WalFormat.recordLength(batch, at);
                if (length < 1 || length > batch.limit() - at - WalFormat.RECORD_HEADER) {
                    break;
                }
                WalFormat.putRecordHeader(
                        batch,
                        at,
                        location(end + at),
                        length,
                        WalFormat.recordGroup(batch, at),
                        WalFormat.recordLsn(batch, at));
                at += WalFormat.recordSize(length);
            }
            WalFormat.putBatchHeader(
                    batch,
                    0,
                    location(end),
                    WalFormat.batchNumber(batch, 0),
                    WalFormat.batchBody(batch, 0),
                    WalFormat.batchRecords(batch, 0));
        }
        segmentFile().write(end, batch);
        end += batch.limit();
    }

    private ByteBuffer outline(Bytes part, boolean repairs) {
        ByteBuffer entry = sized(part, part.size());
        if (repairs && part.size() >= OUTLINE_HEADER) {
            entry.putInt(8, part.size());
            entry.putInt(4, location(entry.getInt(12)).checksum(entry, 8, entry.limit()));
        }
        return entry;
    }

    private LogLocation location(long offset) {
        return new LogLocation(Samples.ID, segment, offset);
    }

    /** The reverse of {@link #diskOf}, for a log whose batches take one sector each. */
    public static List<Bytes> partsOf(Disk disk) throws IOException {
        List<Bytes> parts = new ArrayList<>(
                List.of(Parts.prefixed('m', read(disk, Manifest.NAME)), Parts.prefixed('n', read(disk, NOTE))));
        sectorsOf(read(disk, SyncedMark.NAME)).forEach(copy -> parts.add(Parts.prefixed('y', copy)));
        Manifest manifest = Manifest.readAny(disk);
        for (long number = manifest.firstSegment(); number <= manifest.lastSegment(); number++) {
            List<Bytes> sectors = sectorsOf(read(disk, WalFormat.segmentName(number)));
            for (int i = 0; i < sectors.size(); i++) {
                parts.add(Parts.prefixed(i == 0 ? 's' : 'b', sectors.get(i)));
            }
            Bytes outlines = disk.exists(outlineName(number)) ? read(disk, outlineName(number)) : Bytes.EMPTY;
            while (!outlines.isEmpty()) {
                int size = sized(outlines, OUTLINE_HEADER).getInt(8);
                parts.add(Parts.prefixed('o', outlines.slice(0, size)));
                outlines = outlines.slice(size, outlines.size());
            }
        }
        return parts;
    }

    /** The sectors that are not empty, without their seals and last zeros. */
    public static List<Bytes> sectorsOf(Bytes file) {
        List<Bytes> sectors = new ArrayList<>();
        for (int at = 0; at + WalFormat.SECTOR <= file.size(); at += WalFormat.SECTOR) {
            int last = at + WalFormat.SECTOR - Integer.BYTES;
            while (last > at && file.get(last - 1) == 0) {
                last--;
            }
            if (last > at) {
                sectors.add(file.slice(at, last));
            }
        }
        return sectors;
    }

    private static Bytes read(Disk disk, String name) throws IOException {
        DiskFile file = disk.open(name, false);
        ByteBuffer content = ByteBuffer.allocate((int) file.size());
        file.read(0, content);
        return Bytes.wrap(content.array());
    }
}
