package io.quorate.admin.service;

import com.google.protobuf.ByteString;
import io.quorate.api.ConsensusError;
import io.quorate.api.ConsensusException;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/**
 * The sending end of a stream that carries a whole state. Its thread blocks while the receiver has no capacity for
 * another reply.
 */
public final class OutgoingStream<A> {
    private static final int CHUNK_BYTES = 256 << 10;

    /** How long the sender waits for the receiver to accept another reply. */
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    private final ReplySink<A> sink;
    private boolean cancelled;

    OutgoingStream(ReplySink<A> sink) {
        this.sink = sink;
    }

    /** Tells the sender that the sink may have room again. */
    public synchronized void wake() {
        notifyAll();
    }

    /** Tells the sender that the receiver has gone. */
    public synchronized void cancel() {
        cancelled = true;
        notifyAll();
    }

    /** Whether the receiver has gone. */
    public synchronized boolean isCancelled() {
        return cancelled;
    }

    /** Sends a reply, once the receiver has room for it. */
    public void send(A reply) throws IOException {
        awaitCapacity();
        sink.send(reply);
    }

    private synchronized void awaitCapacity() throws IOException {
        long deadline = System.nanoTime() + TIMEOUT.toNanos();
        while (cancelled || !sink.hasRoom()) {
            long leftNanos = deadline - System.nanoTime();
            if (cancelled) {
                throw new IOException("the receiver has gone");
            }
            if (leftNanos <= 0) {
                throw new ConsensusError.Timeout(TIMEOUT).asException();
            }
            try {
                TimeUnit.NANOSECONDS.timedWait(this, leftNanos);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new ConsensusException(new ConsensusError.Closed(), e);
            }
        }
    }

    /** A stream that sends its bytes in chunks, each in its own reply. Flush it at the end. */
    public OutputStream chunks(Function<ByteString, A> reply) {
        OutputStream unbuffered = new OutputStream() {
            @Override
            public void write(int single) throws IOException {
                write(new byte[] {(byte) single}, 0, 1);
            }

            @Override
            public void write(byte[] bytes, int offset, int length) throws IOException {
                for (int done = 0; done < length; done += CHUNK_BYTES) {
                    send(reply.apply(ByteString.copyFrom(bytes, offset + done, Math.min(CHUNK_BYTES, length - done))));
                }
            }
        };
        return new BufferedOutputStream(unbuffered, CHUNK_BYTES);
    }
}
