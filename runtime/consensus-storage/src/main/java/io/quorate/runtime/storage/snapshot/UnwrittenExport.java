package io.quorate.runtime.storage.snapshot;

import io.quorate.runtime.platform.DiskFile;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.channels.NonWritableChannelException;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;

/**
 * Stands in for the file of a {@link SnapshotExport} that the disk has no space for, by exporting the checkpoint again
 * while peers read. Each keeps its place in a stream, and can go back a little for lost chunks. Thread-safe.
 */
final class UnwrittenExport implements DiskFile {

    /** Twice what a peer requests at a time. */
    private static final int KEPT_BYTES = 4 << 20;

    private static final int STREAMS_MAX = 3;

    /** Opens the same bytes each time. */
    interface Source {
        InputStream open() throws IOException;
    }

    private static final class Cursor {
        private final InputStream in;

        /** A ring of the bytes before {@link #end}. */
        private final byte[] kept;

        private long end;

        Cursor(InputStream in, int keptBytes) {
            this.in = in;
            this.kept = new byte[keptBytes];
        }

        boolean reaches(long offset) {
            return offset >= end - kept.length;
        }

        /** Copies some bytes from an offset that it reaches, and returns their number. */
        int copy(long offset, ByteBuffer target) throws IOException {
            while (end <= offset) {
                int at = (int) (end % kept.length);
                int read = in.read(kept, at, Math.min(kept.length - at, target.remaining()));
                if (read < 0) {
                    throw new EOFException("the export is shorter than before");
                }
                end += read;
            }
            int at = (int) (offset % kept.length);
            int count = (int) Math.min(end - offset, Math.min(kept.length - at, target.remaining()));
            target.put(kept, at, count);
            return count;
        }
    }

    private final Source source;
    private final long stateOffset;
    private final long stateBytes;

    /** The least recently used comes first. */
    private final Deque<Cursor> cursors = new ArrayDeque<>();

    /** @param stateOffset where the stream would begin in the file; nothing before it can be read */
    UnwrittenExport(Source source, long stateOffset, long stateBytes) {
        this.source = source;
        this.stateOffset = stateOffset;
        this.stateBytes = stateBytes;
    }

    @Override
    public long size() {
        return stateOffset + stateBytes;
    }

    @Override
    public synchronized int read(long offset, ByteBuffer target) throws IOException {
        long from = offset - stateOffset;
        long at = from;
        while (target.hasRemaining() && at < stateBytes) {
            at += cursorFor(at).copy(at, target);
        }
        return (int) (at - from);
    }

    private Cursor cursorFor(long offset) throws IOException {
        Cursor nearest = cursors.stream()
                .filter(each -> each.reaches(offset))
                .max(Comparator.comparingLong(each -> each.end))
                .orElse(null);
        if (nearest == null) {
            nearest = new Cursor(source.open(), (int) Math.min(KEPT_BYTES, stateBytes));
        }
        cursors.remove(nearest);
        cursors.addLast(nearest);
        closeBeyond(STREAMS_MAX);
        return nearest;
    }

    private void closeBeyond(int count) throws IOException {
        while (cursors.size() > count) {
            cursors.removeFirst().in.close();
        }
    }

    @Override
    public void write(long offset, ByteBuffer bytes) {
        throw new NonWritableChannelException();
    }

    @Override
    public void setSize(long size) {
        throw new NonWritableChannelException();
    }

    @Override
    public void sync() {}

    @Override
    public synchronized void close() throws IOException {
        closeBeyond(0);
    }
}
