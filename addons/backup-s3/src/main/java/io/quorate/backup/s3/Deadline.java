package io.quorate.backup.s3;

import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.net.http.HttpTimeoutException;
import java.time.Duration;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * When a request is given up. Each MiB that it moves starts the timeout again, so that a slow link carries a large
 * object, but a trickle keeps no request alive. Thread-safe.
 */
final class Deadline {
    private static final int STEP_BYTES = 1 << 20;

    private final Duration timeout;
    private long endNanos;
    private long bytesSinceStep;

    Deadline(Duration timeout) {
        this.timeout = timeout;
        this.endNanos = System.nanoTime() + timeout.toNanos();
    }

    synchronized void moved(int bytes) {
        bytesSinceStep += bytes;
        if (bytesSinceStep >= STEP_BYTES) {
            bytesSinceStep = 0;
            endNanos = System.nanoTime() + timeout.toNanos();
        }
    }

    private synchronized long nanosLeft() {
        return endNanos - System.nanoTime();
    }

    /** The same stream, whose bytes count as moved when they are read. */
    InputStream counting(InputStream content) {
        return new FilterInputStream(content) {
            @Override
            public int read(byte[] into, int offset, int length) throws IOException {
                int count = super.read(into, offset, length);
                moved(Math.max(0, count));
                return count;
            }
        };
    }

    /** Waits for a step of the request. An interrupt ends the wait, and stays set. */
    <T> T await(Future<T> step) throws IOException {
        while (true) {
            try {
                return step.get(nanosLeft(), TimeUnit.NANOSECONDS);
            } catch (TimeoutException e) {
                if (nanosLeft() <= 0) {
                    throw new HttpTimeoutException("the request has stalled");
                }
            } catch (ExecutionException e) {
                throw new IOException(e.getCause());
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new InterruptedIOException();
            }
        }
    }
}
