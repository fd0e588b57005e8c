package io.quorate.testkit.net;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.Socket;
import java.util.List;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;

/** One connection through a proxy: for each direction a thread that reads and one that writes. */
final class ProxiedConnection {

    private static final int CHUNK_BYTES = 8 << 10;
    private static final int CHUNKS_IN_FLIGHT = 64;

    /** Bytes in transit. An empty chunk marks the end. */
    private static final class Chunk {
        final byte[] bytes;
        final int size;
        final long readNanos = System.nanoTime();

        Chunk(byte[] bytes, int size) {
            this.bytes = bytes;
            this.size = size;
        }
    }

    private interface Work {
        void run() throws IOException, InterruptedException;
    }

    private final Socket near;
    private final Socket far;
    private final AtomicInteger writing = new AtomicInteger(2);
    private List<Thread> threads = List.of();

    ProxiedConnection(Socket near, Socket far) {
        this.near = near;
        this.far = far;
    }

    synchronized void start(TrafficShaper toTarget, TrafficShaper fromTarget, Consumer<ProxiedConnection> whenEnded) {
        BlockingQueue<Chunk> there = new ArrayBlockingQueue<>(CHUNKS_IN_FLIGHT);
        BlockingQueue<Chunk> back = new ArrayBlockingQueue<>(CHUNKS_IN_FLIGHT);
        threads = List.of(
                thread("read", () -> read(near, there, toTarget)),
                thread("write", () -> write(far, there, toTarget, whenEnded)),
                thread("read", () -> read(far, back, fromTarget)),
                thread("write", () -> write(near, back, fromTarget, whenEnded)));
        threads.forEach(Thread::start);
        // If reset() was called before the threads existed, it could not interrupt them, so call it
        // again.
        if (near.isClosed()) {
            reset();
        }
    }

    private Thread thread(String what, Work work) {
        Thread thread = new Thread(
                () -> {
                    try {
                        work.run();
                    } catch (IOException e) {
                        reset();
                    } catch (InterruptedException e) {
                        Thread.currentThread().interrupt();
                    }
                },
                "proxy-" + what + "-" + near.getLocalPort());
        thread.setDaemon(true);
        return thread;
    }

    private static void read(Socket from, BlockingQueue<Chunk> queue, TrafficShaper shaper)
            throws IOException, InterruptedException {
        InputStream in = from.getInputStream();
        while (true) {
            shaper.awaitOpen();
            byte[] bytes = new byte[CHUNK_BYTES];
            int size = in.read(bytes);
            queue.put(new Chunk(bytes, Math.max(0, size)));
            if (size < 0) {
                return;
            }
        }
    }

    private void write(
            Socket to, BlockingQueue<Chunk> queue, TrafficShaper shaper, Consumer<ProxiedConnection> whenEnded)
            throws IOException, InterruptedException {
        try {
            OutputStream out = to.getOutputStream();
            Chunk chunk = queue.take();
            while (chunk.size > 0) {
                shaper.awaitDue(chunk.size, chunk.readNanos);
                out.write(chunk.bytes, 0, chunk.size);
                shaper.pass(chunk.size);
                chunk = queue.take();
            }
            shaper.awaitOpen();
            to.shutdownOutput();
        } finally {
            if (writing.decrementAndGet() == 0) {
                whenEnded.accept(this);
                near.close();
                far.close();
            }
        }
    }

    /** Resets both ends. */
    synchronized void reset() {
        abort(near);
        abort(far);
        threads.forEach(Thread::interrupt);
    }

    /** Closes a socket so that the peer sees a reset. */
    static void abort(Socket socket) {
        try {
            socket.setSoLinger(true, 0);
            socket.close();
        } catch (IOException e) {
            // The socket is already closed, so nothing is left to do.
            return;
        }
    }

    void join() throws InterruptedException {
        List<Thread> all;
        synchronized (this) {
            all = threads;
        }
        for (Thread thread : all) {
            thread.join();
        }
    }
}
