package io.quorate.runtime.feed;

import io.quorate.api.Bytes;
import io.quorate.api.SnapshotInfo;
import io.quorate.api.SnapshotStore;
import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.Optional;

/**
 * Takes a segment's file from a download, which knows only stores of snapshots. It keeps the bytes in the heap, and
 * checks nothing: each block has its own checksum.
 */
final class ReceivedSegment implements SnapshotStore, SnapshotStore.Draft {
    private final SnapshotInfo info;
    private final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    private boolean isPublished;

    ReceivedSegment(Segment offered) {
        this.info = new SnapshotInfo(offered.number(), Bytes.EMPTY, offered.bytes(), 0);
    }

    SnapshotInfo info() {
        return info;
    }

    byte[] file() {
        return bytes.toByteArray();
    }

    @Override
    public Optional<SnapshotInfo> current() {
        return isPublished ? Optional.of(info) : Optional.empty();
    }

    @Override
    public Draft receive(SnapshotInfo offered) {
        return this;
    }

    @Override
    public OutputStream out() {
        return bytes;
    }

    @Override
    public long size() {
        return bytes.size();
    }

    @Override
    public SnapshotInfo publish() {
        isPublished = true;
        return info;
    }

    @Override
    public void close() {}

    @Override
    public Draft create(long position, Bytes header) {
        throw new UnsupportedOperationException("it only receives");
    }

    @Override
    public Bytes read(SnapshotInfo stored, long offset, int bytesMax) {
        throw new UnsupportedOperationException("it only receives");
    }

    @Override
    public InputStream open(SnapshotInfo stored) {
        throw new UnsupportedOperationException("it only receives");
    }
}
