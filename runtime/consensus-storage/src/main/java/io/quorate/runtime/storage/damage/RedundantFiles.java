package io.quorate.runtime.storage.damage;

import io.quorate.api.Bytes;
import io.quorate.api.LogFormat;
import io.quorate.api.SnapshotInfo;
import io.quorate.api.StorageContext;
import io.quorate.runtime.platform.Disk;
import io.quorate.runtime.storage.wal.Identity;
import io.quorate.runtime.storage.wal.LogLocation;
import io.quorate.runtime.storage.wal.Manifest;
import io.quorate.runtime.storage.wal.NoteFile;
import io.quorate.runtime.storage.wal.Redundancy;
import io.quorate.runtime.storage.wal.Segment;
import io.quorate.runtime.storage.wal.SyncedMark;
import io.quorate.runtime.storage.wal.WalBatchReader;
import io.quorate.runtime.storage.wal.WalFormat;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import java.util.function.Predicate;

/**
 * Maintains the data that a repair needs: the outlines of all records (the records without their commands), and copies
 * of the manifest, the metadata records and the snapshot headers.
 *
 * <p>Invariant: this data is trusted only if the {@link SyncedMark} holds an upper bound for the end of the log, or if
 * the {@code SyncedMark} is lost and the last batch has an outline. Any writer that does not maintain this data, such
 * as a node with repair disabled, clears the upper bound before it changes anything else.
 */
public final class RedundantFiles implements Redundancy {

    /** The format of each log that is still needed, from the storage's owner and its notes. */
    public interface FormatSource {
        SortedMap<Integer, LogFormat> byLog(String owner, IntFunction<Optional<Bytes>> notes);
    }

    /**
     * In a log whose format is not known yet, a record up to this size is copied whole as its outline (normally the
     * record without its commands). A larger record gets an empty outline.
     */
    private static final int VERBATIM_BYTES_MAX = 64;

    private final Disk disk;
    private final FormatSource source;
    private final MetadataCopies copies;
    private final SnapshotHeaders headers;
    private final OutlineFiles outlines;
    private final OutlineFormat.Writer batch = new OutlineFormat.Writer();

    /** The end offset of the last batch in each segment, by segment number. May still include released segments. */
    private final NavigableMap<Long, Long> ends = new ConcurrentSkipListMap<>();

    /**
     * The format of each log, by log number. In a storage that many groups share, the key is instead the part of that
     * number that identifies the engine ({@code SharedStorage.kindOf}).
     */
    private volatile SortedMap<Integer, LogFormat> formats = new TreeMap<>();

    private volatile boolean isShared;

    /** @param repaired receives a message for each file that is restored from its copy */
    public RedundantFiles(Disk disk, FormatSource source, Consumer<String> repaired) {
        this.disk = disk;
        this.source = source;
        this.copies = new MetadataCopies(disk, repaired);
        this.headers = new SnapshotHeaders(disk);
        this.outlines = new OutlineFiles(disk);
    }

    public static boolean isName(String name) {
        return name.startsWith(MetadataCopies.PREFIX) || OutlineFiles.isName(name);
    }

    public MetadataCopies copies() {
        return copies;
    }

    public SnapshotHeaders headers() {
        return headers;
    }

    public OutlineFiles outlines() {
        return outlines;
    }

    public NavigableMap<Long, Long> ends() {
        return ends;
    }

    public SortedMap<Integer, LogFormat> formats() {
        return formats;
    }

    @Override
    public boolean isKept() {
        return true;
    }

    @Override
    public void prepare(StorageContext context) throws IOException {
        Optional<Manifest> manifest = copies.manifest();
        if (manifest.isEmpty()) {
            return;
        }
        Identity identity = manifest.get().identity();
        identity.checkOwner(context, disk.description());
        Optional<SyncedMark.Stored> mark = SyncedMark.stored(disk, identity.incarnation());
        if (mark.isEmpty()) {
            return;
        }
        if (mark.get().upperBound().isKnown()) {
            restoreFromCopies();
        } else {
            remove(RedundantFiles::isName);
        }
    }

    public void restoreFromCopies() throws IOException {
        copies.restore();
        copies.checkOriginals();
        headers.restore();
    }

    /** Removes files, durably. */
    void remove(Predicate<String> which) throws IOException {
        List<String> names = disk.list().stream().filter(which).toList();
        for (String name : names) {
            disk.remove(name);
        }
        if (!names.isEmpty()) {
            disk.sync();
        }
    }

    @Override
    public void checkEnd(Segment last, long at) throws IOException {
        LogLocation end = last.location(at);
        if (outlines.read(end.incarnation(), end.segment()).ceilingKey(at) != null
                || !outlines.read(end.incarnation(), end.segment() + 1).isEmpty()) {
            throw last.corrupt(at, "a batch is damaged or missing, and its outline shows that it was synced");
        }
    }

    @Override
    public void recovered(Manifest manifest, List<Segment> segments) throws IOException {
        remove(name -> OutlineFiles.isUnlisted(name, manifest));
        copies.restore();
        logOpens(manifest);
        for (Segment segment : segments) {
            ends.put(segment.number(), complete(segment, segment.size()));
        }
    }

    /**
     * Writes the outlines (the records without their commands) of each batch that starts before offset {@code limit}
     * and has none yet. Stops at an incomplete batch.
     *
     * @return the offset at which the scan stopped
     */
    long complete(Segment segment, long limit) throws IOException {
        Map<Long, OutlineFormat.Batch> known = outlines.read(segment.location(0).incarnation(), segment.number());
        OutlineFormat.Writer writer = new OutlineFormat.Writer();
        long at = WalFormat.FIRST_BATCH;
        while (at < limit) {
            OutlineFormat.Batch outlined = known.get(at);
            if (outlined != null) {
                at = outlined.end();
                continue;
            }
            WalBatchReader.Found found = WalBatchReader.read(segment, at);
            if (!found.isComplete()) {
                break;
            }
            for (WalBatchReader.Item item : found.items()) {
                Bytes record = WalBatchReader.payload(segment, item);
                writer.add(item.group(), item.lsn(), record.size(), outline(item.group(), record));
            }
            outlines.append(segment.number(), writer.finish(segment.location(at), found.number(), found.end()));
            at = found.end();
        }
        return at;
    }

    @Override
    public void logOpens(Manifest manifest) throws IOException {
        Identity identity = manifest.identity();
        isShared = manifest.isShared();
        try {
            formats = source.byLog(identity.engine(), group -> note(identity, group));
        } catch (UncheckedIOException e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    public Optional<Bytes> note(Identity identity, int group) {
        try {
            return NoteFile.read(disk, identity.incarnation(), group);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The outline of a record; empty if it has none. */
    Bytes outline(int group, Bytes record) {
        LogFormat format = formats.get(isShared ? Manifest.kindOf(group) : group);
        if (format != null) {
            return format.outline(record);
        }
        return record.size() <= VERBATIM_BYTES_MAX ? record : Bytes.EMPTY;
    }

    @Override
    public void write(Disk unused, String name, ByteBuffer content) throws IOException {
        copies.write(name, content);
    }

    @Override
    public void added(int group, long lsn, Bytes record) {
        batch.add(group, lsn, record.size(), outline(group, record));
    }

    @Override
    public void synced(Segment segment, long number, long at, long end) throws IOException {
        outlines.append(segment.number(), batch.finish(segment.location(at), number, end));
        ends.put(segment.number(), end);
    }

    @Override
    public void released(long segment) throws IOException {
        ends.remove(segment);
        outlines.remove(segment);
    }

    @Override
    public void snapshotChanges(int group) throws IOException {
        headers.remove(group);
    }

    @Override
    public void snapshotIs(int group, SnapshotInfo snapshot) {
        headers.keep(group, snapshot);
    }

    @Override
    public void close() throws IOException {
        outlines.closeFile();
        outlines.sync();
    }
}
