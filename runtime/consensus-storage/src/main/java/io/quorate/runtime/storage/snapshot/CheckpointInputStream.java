package io.quorate.runtime.storage.snapshot;

import io.quorate.support.ThreadSet;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.Pipe;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

/**
 * Reads a checkpoint as a stream of bytes. A separate thread exports the checkpoint's state into a pipe. If the export
 * fails, reading throws instead of reporting the end of the stream.
 */
final class CheckpointInputStream extends InputStream {

    private static final int BUFFER_BYTES = 64 << 10;

    /** Writes the checkpoint's state as a stream of bytes. */
    interface Source {
        void writeTo(OutputStream out) throws IOException;
    }

    private final ThreadSet thread = new ThreadSet();
    private final InputStream in;
    private final CompletableFuture<Void> exported = new CompletableFuture<>();

    CheckpointInputStream(Source source) throws IOException {
        Pipe pipe = Pipe.open();
        in = new BufferedInputStream(Channels.newInputStream(pipe.source()), BUFFER_BYTES);
        thread.factory("checkpoint-reader")
                .newThread(() -> export(source, pipe.sink()))
                .start();
    }

    private void export(Source source, Pipe.SinkChannel sink) {
        try (OutputStream out = new BufferedOutputStream(Channels.newOutputStream(sink), BUFFER_BYTES)) {
            source.writeTo(out);
        } catch (Throwable e) {
            exported.completeExceptionally(e);
        }
        exported.complete(null);
    }

    @Override
    public int read() throws IOException {
        return checked(in.read());
    }

    @Override
    public int read(byte[] target, int offset, int length) throws IOException {
        return checked(in.read(target, offset, length));
    }

    private int checked(int read) throws IOException {
        if (read < 0) {
            try {
                exported.join();
            } catch (CompletionException e) {
                throw new IOException("the checkpoint cannot be read: " + e.getCause(), e.getCause());
            }
        }
        return read;
    }

    /**
     * Closes the pipe, which fails the next write of the thread that exports the checkpoint, and waits for that export
     * to end.
     */
    @Override
    public void close() throws IOException {
        in.close();
        exported.exceptionally(failure -> null).join();
        thread.awaitExit(Duration.ofSeconds(1));
    }
}
