package io.quorate.runtime.storage;

import io.quorate.runtime.Invariant;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Iterator;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The files of the log, and the manifest that lists them. Makes segments ahead of their use, of
 * files that the log does not need any more if there are any: to write over old bytes costs the
 * disk less than to make a file longer. Other files that are not needed are removed.
 *
 * <p>Invariant: every segment that was ever written to, and not removed, is in the durable
 * manifest.
 */
final class SegmentFiles implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(SegmentFiles.class);
    private static final int RETIRED_MAX = 2;

    private final Disk disk;
    private final long segmentBytes;
    private final Redundancy redundancy;
    private Manifest manifest;
    private final TreeMap<Long, Segment> inUse = new TreeMap<>();
    private final ArrayDeque<Segment> spares = new ArrayDeque<>();

    /** The names of files that are not needed any more, and become the next segments. */
    private final ArrayDeque<String> retired = new ArrayDeque<>();

    private boolean closed;

    SegmentFiles(Disk disk, long segmentBytes, Manifest manifest, Redundancy redundancy) {
        this.redundancy = redundancy;
        this.disk = disk;
        this.segmentBytes = segmentBytes;
        this.manifest = manifest;
    }

    /**
     * Adds an existing segment. Call this in the order of their numbers.
     *
     * @param used whether the log reaches into it
     */
    synchronized void adopt(Segment segment, boolean used) {
        Invariant.check(
                manifest.contains(segment.number()),
                "segment %d is used, and the manifest does not list it",
                segment.number());
        Invariant.check(
                used || segment.size() == segmentBytes,
                "segment %d has %d bytes: the largest record may not fit",
                segment.number(),
                segment.size());
        if (used) {
            inUse.put(segment.number(), segment);
        } else {
            spares.add(segment);
        }
    }

    Redundancy redundancy() {
        return redundancy;
    }

    synchronized Manifest manifest() {
        return manifest;
    }

    synchronized void write(Manifest newManifest) throws IOException {
        newManifest.writeTo(disk, redundancy);
        manifest = newManifest;
    }

    /** Lets the log belong to another engine. */
    synchronized void rename(String engine) throws IOException {
        if (closed) {
            throw new IOException("the log is closed");
        }
        if (!manifest.identity().engine().equals(engine)) {
            write(manifest.ownedBy(engine));
        }
    }

    /** The next segment to write to, made now if it is not there yet; null if there is no room. */
    synchronized @Nullable Segment next() throws IOException {
        if (closed) {
            throw new IOException("the log is closed");
        }
        prepare();
        Segment next = spares.poll();
        if (next == null) {
            return null;
        }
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

    /** Makes the next segment ahead of its use, if the disk has room for it. */
    synchronized void prepare() throws IOException {
        if (closed || !spares.isEmpty()) {
            return;
        }
        // Leaves the remaining room to other files: no segment is begun that will not fit.
        if (retired.isEmpty() && disk.freeBytes() < segmentBytes) {
            return;
        }
        try {
            make();
        } catch (DiskFullException e) {
            LOG.debug("there is no room for the next segment of the log", e);
        }
    }

    private void make() throws IOException {
        long number = manifest.lastSegment() + 1;
        UUID incarnation = manifest.identity().incarnation();
        String given = retired.poll();
        Segment made =
                given == null
                        ? Segment.create(disk, incarnation, number, segmentBytes)
                        : Segment.recycle(disk, given, incarnation, number, segmentBytes);
        try {
            write(manifest.withSegment(number));
        } catch (DiskFullException e) {
            made.close();
            disk.remove(made.name());
            throw e;
        } catch (IOException | RuntimeException | Error e) {
            made.close();
            throw e;
        }
        // Not earlier: the next start removes a segment that is not listed, with its records.
        spares.add(made);
    }

    /** A file is removed or becomes another segment: its records are lost. */
    private void checkGivenUp(String name) {
        String first = WalFormat.segmentName(manifest.firstSegment());
        if (name.compareTo(first) >= 0) {
            throw Invariant.violation(name + " is given up, and the log begins with " + first);
        }
    }

    /** Whether the next segment is yet to be made. */
    synchronized boolean wantsSpare() {
        return !closed && spares.isEmpty();
    }

    /**
     * Releases all segments before {@code needed}, but never the active one.
     *
     * @param released for each group, the LSN from which on all records are needed; no record at or
     *     above it is in those segments
     * @throws DiskFullException if there is no room to note this; then nothing has changed
     */
    synchronized void removeBefore(long needed, SortedMap<Integer, Long> released)
            throws IOException {
        if (closed || inUse.isEmpty()) {
            return;
        }
        long first = Math.min(needed, inUse.lastKey());
        if (first <= inUse.firstKey()) {
            return;
        }
        write(manifest.withReleased(first, released));
        Iterator<Segment> dead = inUse.headMap(first).values().iterator();
        while (dead.hasNext()) {
            Segment segment = dead.next();
            dead.remove();
            segment.close();
            checkGivenUp(segment.name());
            redundancy.released(segment.number());
            if (retired.size() < RETIRED_MAX && segment.size() == segmentBytes) {
                retired.add(segment.name());
            } else {
                disk.remove(segment.name());
            }
        }
    }

    /** Gives back the space of the files that wait to be reused. */
    synchronized void removeRetired() throws IOException {
        while (!closed && !retired.isEmpty()) {
            disk.remove(retired.remove());
        }
    }

    @Override
    public synchronized void close() throws IOException {
        if (closed) {
            return;
        }
        closed = true;
        for (String name : retired) {
            disk.remove(name);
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
