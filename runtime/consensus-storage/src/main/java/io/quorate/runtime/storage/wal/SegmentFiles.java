package io.quorate.runtime.storage.wal;

import io.quorate.api.internal.Shortage;
import io.quorate.runtime.Invariant;
import io.quorate.runtime.platform.Disk;
import io.quorate.runtime.platform.DiskFullException;
import java.io.IOException;
import java.nio.channels.ClosedChannelException;
import java.util.ArrayDeque;
import java.util.Iterator;
import java.util.Queue;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The segment files of the log, and the manifest that lists them. Segments are created ahead of their use, if possible
 * by reusing the file of a released segment, because overwriting is cheaper than extending a file. Other released files
 * are removed. A record that exceeds the configured size gets a segment that just holds it.
 *
 * <p>Invariant: every segment that was written to and not released is listed in the durable manifest.
 *
 * <p>The lock is held while a segment is created, which is much slower than a commit. So a commit takes it only in
 * {@link #next}, and {@link #removeObsolete} does not take it.
 */
public final class SegmentFiles implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(SegmentFiles.class);
    private static final int RETIRED_MAX = 2;

    private final Disk disk;
    private final long segmentBytes;
    private final Redundancy redundancy;
    private Manifest manifest;
    private final TreeMap<Long, Segment> inUse = new TreeMap<>();

    /**
     * The segments that were created ahead of their use. Changed under this object's lock, but also read without it.
     */
    private final Queue<Segment> spares = new ConcurrentLinkedQueue<>();

    /** The names of released segment files that wait to be reused. */
    private final ArrayDeque<String> retired = new ArrayDeque<>();

    /** The pending removals of released segments and of their redundant data. */
    private final Queue<FileTask> obsolete = new ConcurrentLinkedQueue<>();

    private volatile boolean closed;

    /** Whether the last attempt to create a segment met a full disk or an exhausted quota. */
    private volatile boolean lacksSpace;

    /** Whether the last attempt to create a segment was left out, since it would not have fitted. */
    private volatile boolean isCramped;

    private volatile long activeBytesLeft = Long.MAX_VALUE;

    public SegmentFiles(Disk disk, long segmentBytes, Manifest manifest, Redundancy redundancy) {
        this.redundancy = redundancy;
        this.disk = disk;
        this.segmentBytes = segmentBytes;
        this.manifest = manifest;
    }

    /**
     * Adds a segment that recovery has found. Call it in the order of segment numbers.
     *
     * @param used whether the log extends into the segment; otherwise it is a spare
     */
    synchronized void adopt(Segment segment, boolean used) {
        Invariant.check(
                manifest.contains(segment.number()),
                "segment %d is used, and the manifest does not list it",
                segment.number());
        Invariant.check(
                used || segment.size() == segmentBytes,
                "the spare segment %d has %d bytes, which is not the configured size",
                segment.number(),
                segment.size());
        if (used) {
            inUse.put(segment.number(), segment);
        } else {
            spares.add(segment);
        }
    }

    public Redundancy redundancy() {
        return redundancy;
    }

    public synchronized Manifest manifest() {
        return manifest;
    }

    synchronized void write(Manifest newManifest) throws IOException {
        newManifest.writeTo(disk, redundancy);
        manifest = newManifest;
    }

    /** Changes the engine name in the manifest. */
    public synchronized void rename(String engine) throws IOException {
        checkOpen();
        if (!manifest.identity().engine().equals(engine)) {
            write(manifest.ownedBy(engine));
        }
    }

    /**
     * The next segment to write to, created now if there is no spare of at least {@code bytesMin}.
     *
     * @return null if the disk is full; the next call must then ask for the same size
     */
    synchronized @Nullable Segment next(long bytesMin) throws IOException {
        checkOpen();
        prepare();
        Segment next = spares.peek();
        if (next != null && next.size() < bytesMin) {
            next = enlarged(next, bytesMin);
        }
        if (next == null) {
            return null;
        }
        spares.remove();
        Invariant.check(
                manifest.contains(next.number()),
                "segment %d is written to, and the manifest does not list it",
                next.number());
        Invariant.check(
                inUse.isEmpty() || next.number() == inUse.lastKey() + 1,
                "segment %d follows segment %d",
                next.number(),
                inUse.isEmpty() ? 0 : inUse.lastKey());
        inUse.put(next.number(), next);
        return next;
    }

    /** As {@link #next}, but replaces the active segment, which must be empty. */
    synchronized @Nullable Segment enlargeActive(long bytes) throws IOException {
        checkOpen();
        Segment larger = enlarged(inUse.lastEntry().getValue(), bytes);
        if (larger != null) {
            inUse.put(larger.number(), larger);
        }
        return larger;
    }

    /**
     * Replaces an empty segment by a larger one with the same number; null if space or file descriptors are lacking.
     * The old one is closed even then, since it may have lost its name.
     */
    private @Nullable Segment enlarged(Segment empty, long bytes) throws IOException {
        empty.close();
        if (disk.freeBytes() < bytes) {
            lacksSpace = true;
            return null;
        }
        try {
            Segment larger = Segment.create(disk, manifest.identity().incarnation(), empty.number(), bytes);
            lacksSpace = false;
            return larger;
        } catch (IOException e) {
            tolerateShortage(e);
            return null;
        }
    }

    private void checkOpen() throws IOException {
        if (closed) {
            throw new IOException("the log is closed");
        }
    }

    /** Creates a spare segment, unless one exists, or space or file descriptors are lacking. */
    public synchronized void prepare() throws IOException {
        if (closed || !spares.isEmpty()) {
            return;
        }
        // Do not start a segment that will not fit: other files need the remaining space.
        isCramped = retired.isEmpty() && disk.freeBytes() < segmentBytes;
        if (isCramped) {
            return;
        }
        try {
            create();
            lacksSpace = false;
        } catch (IOException e) {
            tolerateShortage(e);
        }
    }

    /** Throws {@code e}, unless a lack of space or file descriptors has caused it. */
    private void tolerateShortage(IOException e) throws IOException {
        if (!(e instanceof DiskFullException || Shortage.FILES.caused(e))) {
            throw e;
        }
        lacksSpace = !Shortage.FILES.caused(e);
        LOG.debug("the next segment of the log cannot be created yet", e);
    }

    /** Records how much of the active segment is still unwritten. */
    void activeHasLeft(long bytes) {
        activeBytesLeft = bytes;
    }

    /** Whether a segment could not be created, or the last one that fits is three quarters full. */
    public boolean lacksSpace() {
        return lacksSpace || (isCramped && activeBytesLeft < segmentBytes / 4);
    }

    private void create() throws IOException {
        long number = manifest.lastSegment() + 1;
        UUID incarnation = manifest.identity().incarnation();
        String reused = retired.poll();
        Segment created = reused == null
                ? Segment.create(disk, incarnation, number, segmentBytes)
                : Segment.recycle(disk, reused, incarnation, number, segmentBytes);
        try {
            write(manifest.withSegment(number));
        } catch (DiskFullException e) {
            created.close();
            disk.remove(created.name());
            throw e;
        } catch (IOException | RuntimeException | Error e) {
            created.close();
            throw e;
        }
        // Add the spare only now that the manifest lists it: the next start removes unlisted
        // segments.
        spares.add(created);
    }

    /** Checks that the manifest no longer lists a file that is about to be removed or reused. */
    private void checkReleased(String name) {
        String first = WalFormat.segmentName(manifest.firstSegment());
        if (name.compareTo(first) >= 0) {
            throw Invariant.violation(name + " is released, but the log begins with " + first);
        }
    }

    /** The segments that hold records; the last one is being written. */
    public record Range(long first, long active) {}

    public synchronized Range range() {
        return inUse.isEmpty() ? new Range(0, 0) : new Range(inUse.firstKey(), inUse.lastKey());
    }

    /** The total size of the segments in use from {@code first} to {@code last}, inclusive. */
    public synchronized long bytes(long first, long last) {
        long bytes = 0;
        for (Segment segment : inUse.tailMap(first).values()) {
            bytes += segment.number() <= last ? segment.size() : 0;
        }
        return bytes;
    }

    public long segmentBytes() {
        return segmentBytes;
    }

    /** Whether a spare segment needs to be created. Never blocks. */
    boolean wantsSpare() {
        return !closed && spares.isEmpty();
    }

    /**
     * Releases all segments before {@code needed}, except the active one. Their files stay until they are reused, or
     * until {@link #removeObsolete} removes them.
     *
     * @param released for each group, the lowest LSN that is still needed; the released segments hold no record at or
     *     above it
     * @throws DiskFullException if the disk is too full for the new manifest; then nothing has changed
     */
    synchronized void releaseBefore(long needed, SortedMap<Integer, Long> released) throws IOException {
        if (closed || inUse.isEmpty()) {
            return;
        }
        long first = Math.min(needed, inUse.lastKey());
        if (first <= inUse.firstKey()) {
            return;
        }
        // The caller may have read these LSNs before a call of release.
        SortedMap<Integer, Long> highest = new TreeMap<>(released);
        highest.replaceAll((log, lsn) -> Math.max(lsn, manifest.released().getOrDefault(log, lsn)));
        write(manifest.withReleased(first, highest));
        Iterator<Segment> dead = inUse.headMap(first).values().iterator();
        while (dead.hasNext()) {
            Segment segment = dead.next();
            dead.remove();
            segment.close();
            checkReleased(segment.name());
            obsolete.add(() -> redundancy.released(segment.number()));
            if (retired.size() < RETIRED_MAX && segment.size() == segmentBytes) {
                retired.add(segment.name());
            } else {
                removeLater(segment.name());
            }
        }
    }

    /** Records that a log no longer needs its records below {@code lsn}, which must be durable. */
    public synchronized void release(int log, long lsn) throws IOException {
        if (closed) {
            throw new ClosedChannelException();
        }
        SortedMap<Integer, Long> released = new TreeMap<>(manifest.released());
        released.merge(log, lsn, Math::max);
        write(manifest.withReleased(manifest.firstSegment(), released));
    }

    /**
     * Queues the files of released segments for removal instead of keeping them for reuse, so that their disk space can
     * be freed.
     */
    synchronized void discardRetired() {
        retired.forEach(this::removeLater);
        retired.clear();
    }

    private void removeLater(String name) {
        obsolete.add(() -> disk.remove(name));
    }

    /**
     * Removes one file that is obsolete because its segment was released.
     *
     * @return whether more such files are left
     */
    boolean removeObsolete() throws IOException {
        FileTask removal = obsolete.poll();
        if (removal != null) {
            removal.run();
        }
        return !obsolete.isEmpty();
    }

    @Override
    public synchronized void close() throws IOException {
        if (closed) {
            return;
        }
        closed = true;
        discardRetired();
        while (!obsolete.isEmpty()) {
            removeObsolete();
        }
        for (Segment segment : inUse.values()) {
            segment.close();
        }
        for (Segment segment : spares) {
            segment.close();
        }
        redundancy.close();
    }
}
