package io.quorate.runtime.storage;

import io.quorate.api.internal.PrivateFiles;
import io.quorate.runtime.platform.DiskFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedByInterruptException;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/**
 * A {@link DiskFile} backed by a file of the file system.
 *
 * <p>Interrupting a thread during I/O closes the file channel for all threads. Any thread may read, so reads use a
 * separate channel that is reopened after an interrupt; the thread keeps its interrupt status. An interrupt that is
 * pending before a write is harmless, but one during a write fails that write and all later ones.
 */
final class FileDiskFile implements DiskFile {

    /**
     * The maximum size of one read or write. The JDK caches a direct buffer for each thread that is as large as the
     * thread's largest transfer.
     */
    private static final int CHUNK_BYTES = 1 << 20;

    private static final ByteBuffer ZERO = ByteBuffer.allocate(1);

    private final Path path;
    private final FileChannel writing;
    private volatile FileChannel reading;
    private volatile boolean closed;

    private FileDiskFile(Path path, FileChannel writing, FileChannel reading) {
        this.path = path;
        this.writing = writing;
        this.reading = reading;
    }

    /** Opens the path twice, so no other file may take its name meanwhile. */
    static FileDiskFile open(Path path, boolean create) throws IOException {
        FileChannel writing = create
                ? PrivateFiles.open(path, StandardOpenOption.CREATE, StandardOpenOption.WRITE)
                : FileChannel.open(path, StandardOpenOption.WRITE);
        try {
            return new FileDiskFile(path, writing, FileChannel.open(path, StandardOpenOption.READ));
        } catch (IOException | RuntimeException e) {
            writing.close();
            throw e;
        }
    }

    @Override
    public long size() throws IOException {
        boolean interrupted = Thread.interrupted();
        try {
            return writing.size();
        } finally {
            interruptAgain(interrupted);
        }
    }

    @Override
    public void write(long offset, ByteBuffer source) throws IOException {
        long at = offset;
        int end = source.limit();
        boolean interrupted = Thread.interrupted();
        try {
            while (source.position() < end) {
                source.limit(Math.min(end, source.position() + CHUNK_BYTES));
                at += writing.write(source, at);
            }
        } catch (IOException e) {
            throw FreeSpace.classify(path, e);
        } finally {
            source.limit(end);
            interruptAgain(interrupted);
        }
    }

    @Override
    public int read(long offset, ByteBuffer target) throws IOException {
        boolean interrupted = Thread.interrupted();
        try {
            while (true) {
                int before = target.position();
                FileChannel channel = reading;
                try {
                    return read(channel, offset, target);
                } catch (ClosedByInterruptException e) {
                    interrupted |= Thread.interrupted();
                    target.position(before);
                    reopen(channel);
                } catch (ClosedChannelException e) {
                    target.position(before);
                    reopen(channel);
                }
            }
        } finally {
            interruptAgain(interrupted);
        }
    }

    private static void interruptAgain(boolean interrupted) {
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    private static int read(FileChannel channel, long offset, ByteBuffer target) throws IOException {
        int begin = target.position();
        int end = target.limit();
        try {
            while (target.position() < end) {
                target.limit(Math.min(end, target.position() + CHUNK_BYTES));
                if (channel.read(target, offset + target.position() - begin) < 0) {
                    break;
                }
            }
        } finally {
            target.limit(end);
        }
        return target.position() - begin;
    }

    /**
     * Reopens the read channel, unless another thread already has. The path must still name this file, so a thread that
     * reads one that others replace must not be interrupted.
     */
    @SuppressWarnings("ReferenceEquality")
    private synchronized void reopen(FileChannel seenClosed) throws IOException {
        if (closed) {
            throw new ClosedChannelException();
        }
        if (reading == seenClosed) {
            reading = FileChannel.open(path, StandardOpenOption.READ);
        }
    }

    @Override
    public void setSize(long size) throws IOException {
        boolean interrupted = Thread.interrupted();
        try {
            long now = writing.size();
            if (size < now) {
                writing.truncate(size);
            } else if (size > now) {
                writing.write(ZERO.duplicate(), size - 1);
            }
        } catch (IOException e) {
            throw FreeSpace.classify(path, e);
        } finally {
            interruptAgain(interrupted);
        }
    }

    @Override
    public void sync() throws IOException {
        boolean interrupted = Thread.interrupted();
        try {
            writing.force(false);
        } catch (IOException e) {
            throw FreeSpace.classify(path, e);
        } finally {
            interruptAgain(interrupted);
        }
    }

    @Override
    public void close() throws IOException {
        FileChannel toClose;
        synchronized (this) {
            closed = true;
            toClose = reading;
        }
        try {
            toClose.close();
        } finally {
            writing.close();
        }
    }
}
