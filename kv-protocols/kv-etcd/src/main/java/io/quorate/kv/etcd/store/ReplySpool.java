package io.quorate.kv.etcd.store;

import io.quorate.kv.protocol.BufferLimit;
import io.quorate.kv.protocol.batch.CallLoop;
import java.io.File;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.BitSet;
import java.util.Objects;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * One temporary file for all replies of a node that are too large for its memory. The file has no name, so nothing is
 * left of it after a crash. It is never synced, and mostly stays in the page cache. Thread-safe.
 */
public final class ReplySpool implements ReplySpace, AutoCloseable {
    static final int BLOCK_BYTES = 32 << 10;

    /** Left free on the disk, or a quarter of a smaller one, so that the node still takes writes. */
    private static final long FREE_BYTES_MIN = 512 << 20;

    /** The file shrinks by at most this much at a time, since replies wait meanwhile. */
    private static final int SHRINK_BLOCKS_MAX = 2_048;

    private static final long TIDY_MILLIS = 100;

    private final Supplier<Path> folder;
    private final BufferLimit limit;
    private final CallLoop loop;
    private final Runnable stopLoop;
    private final BitSet used = new BitSet();
    private @Nullable FileChannel file;
    private int fileBlocks;
    private boolean isClosed;

    ReplySpool(Supplier<Path> folder, long bytesMax, CallLoop loop, Runnable stopLoop) {
        this.folder = folder;
        this.limit = new BufferLimit(bytesMax, loop::nanoTime);
        this.loop = loop;
        this.stopLoop = stopLoop;
    }

    /** Creates a spool, which has a file and a thread only once it is needed. */
    public static ReplySpool in(Supplier<Path> folder, long bytesMax) {
        LoopThread thread = new LoopThread("spool");
        return new ReplySpool(folder, bytesMax, CallLoop.of(thread, System::nanoTime), thread::shutdown);
    }

    @Override
    public SpooledReply openReply() {
        return new SpooledReply(this, limit);
    }

    /** The fair share of a further namespace. */
    public ReplySpace ofNamespace(String name) {
        BufferLimit share = limit.ofNamespace(name);
        return () -> new SpooledReply(this, share);
    }

    /** The one thread that may wait for the file. */
    Executor thread() {
        return loop;
    }

    BufferLimit limit() {
        return limit;
    }

    synchronized boolean hasRoom(long bytes) {
        long unusedBytes = (long) BLOCK_BYTES * (fileBlocks - used.cardinality());
        return limit.heldBytes() + bytes < limit.bytesMax() && (unusedBytes >= bytes || canGrow(bytes - unusedBytes));
    }

    private boolean canGrow(long bytes) {
        File disk = folder.get().toFile();
        return disk.getUsableSpace() - bytes > Math.min(FREE_BYTES_MIN, disk.getTotalSpace() / 4);
    }

    /** Takes a free block, and returns its number. */
    synchronized int allocate() throws IOException {
        requireOpen();
        int block = used.nextClearBit(0);
        if (block == fileBlocks) {
            if (!canGrow(BLOCK_BYTES)) {
                throw new IOException("the disk has too little free space");
            }
            if (file == null) {
                file = FileChannel.open(
                        Files.createTempFile(folder.get(), "etcd-replies-", ".tmp"),
                        StandardOpenOption.READ,
                        StandardOpenOption.WRITE,
                        StandardOpenOption.DELETE_ON_CLOSE);
                loop.schedule(this::tidy, TIDY_MILLIS, TimeUnit.MILLISECONDS);
            }
            fileBlocks++;
        }
        used.set(block);
        return block;
    }

    synchronized void free(int block) {
        used.clear(block);
    }

    synchronized FileChannel file() throws IOException {
        requireOpen();
        return Objects.requireNonNull(file);
    }

    private void requireOpen() throws IOException {
        if (isClosed) {
            throw new IOException("the node has stopped");
        }
    }

    /** Drops the replies of stalled clients, and gives unused space back to the disk. */
    private void tidy() {
        limit.evictStalled();
        synchronized (this) {
            if (isClosed || (used.isEmpty() && fileBlocks <= SHRINK_BLOCKS_MAX)) {
                closeFile();
                return;
            }
            loop.schedule(this::tidy, TIDY_MILLIS, TimeUnit.MILLISECONDS);
            fileBlocks = Math.max(used.length(), fileBlocks - SHRINK_BLOCKS_MAX);
            try {
                file().truncate((long) fileBlocks * BLOCK_BYTES);
            } catch (IOException e) {
                UnexpectedFailures.report(e);
            }
        }
    }

    private synchronized void closeFile() {
        try {
            if (file != null) {
                file.close();
            }
        } catch (IOException e) {
            UnexpectedFailures.report(e);
        }
        file = null;
        fileBlocks = 0;
    }

    @Override
    public synchronized void close() {
        isClosed = true;
        stopLoop.run();
        closeFile();
    }
}
