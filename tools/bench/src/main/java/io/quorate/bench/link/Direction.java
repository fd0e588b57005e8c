package io.quorate.bench.link;

import io.quorate.api.Bytes;
import io.quorate.bench.load.Threads;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.Arrays;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/** One direction of the link between two nodes. Its connections share the bandwidth. */
final class Direction {

    private static final int CHUNK_BYTES_MIN = 1 << 10;
    private static final int CHUNK_BYTES_MAX = 64 << 10;

    /** On a thin link, a chunk holds the other connections up for about this share of a second. */
    private static final int CHUNKS_PER_SECOND = 1_000;

    /** How far a reader runs ahead of the link, so that its late wake-ups leave no gaps. */
    private static final long AHEAD_NANOS = TimeUnit.MILLISECONDS.toNanos(5);

    /** The most that one connection has in flight, like the window of TCP. */
    private static final int WINDOW_BYTES = 64 << 20;

    /** Bytes on their way. An empty chunk is the end of the stream. */
    private record Chunk(Bytes bytes, long dueNanos) {}

    private final long delayNanos;
    private final long bitsPerSecond;

    /** When all bytes so far will have left the sender. Guarded by this. */
    private long freeNanos = System.nanoTime();

    /** @param bitsPerSecond 0 for no limit */
    Direction(long delayNanos, long bitsPerSecond) {
        this.delayNanos = delayNanos;
        this.bitsPerSecond = bitsPerSecond;
    }

    /**
     * Begins to copy a stream.
     *
     * @param end closes both streams; called when the end of the input has arrived, or on an error
     */
    void carry(InputStream in, OutputStream out, Runnable end) {
        BlockingQueue<Chunk> inFlight = new LinkedBlockingQueue<>();
        Semaphore window = new Semaphore(WINDOW_BYTES);
        Threads.start("bench-link", () -> read(in, inFlight, window));
        Threads.start("bench-link", () -> write(out, inFlight, window, end));
    }

    private void read(InputStream in, BlockingQueue<Chunk> inFlight, Semaphore window) {
        byte[] buffer = new byte[chunkBytes()];
        try {
            for (int size = in.read(buffer); size > 0; size = in.read(buffer)) {
                window.acquireUninterruptibly(size);
                long sent = occupy(size);
                inFlight.add(new Chunk(Bytes.wrap(Arrays.copyOf(buffer, size)), sent + delayNanos));
                Threads.parkUntil(sent - AHEAD_NANOS);
            }
        } catch (IOException e) {
            // A reset travels like the end of the stream.
        }
        inFlight.add(new Chunk(Bytes.EMPTY, occupy(0) + delayNanos));
    }

    private static void write(OutputStream out, BlockingQueue<Chunk> inFlight, Semaphore window, Runnable end) {
        try {
            Chunk next;
            do {
                next = inFlight.take();
                Threads.parkUntil(next.dueNanos());
                next.bytes().writeTo(out);
                window.release(next.bytes().size());
            } while (!next.bytes().isEmpty());
        } catch (IOException | InterruptedException e) {
            // The receiver is gone.
        }
        end.run();
        window.release(WINDOW_BYTES);
    }

    private int chunkBytes() {
        long bytes = bitsPerSecond / Byte.SIZE / CHUNKS_PER_SECOND;
        return bitsPerSecond == 0 ? CHUNK_BYTES_MAX : (int) Math.max(CHUNK_BYTES_MIN, Math.min(CHUNK_BYTES_MAX, bytes));
    }

    /** Queues bytes behind all earlier ones, and returns when they will have left the sender. */
    private synchronized long occupy(int bytes) {
        long now = System.nanoTime();
        long nanos = bitsPerSecond == 0 ? 0 : (long) (bytes * 8e9 / bitsPerSecond);
        freeNanos = (freeNanos - now > 0 ? freeNanos : now) + nanos;
        return freeNanos;
    }
}
