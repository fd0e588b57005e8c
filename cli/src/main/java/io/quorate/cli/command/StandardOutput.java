package io.quorate.cli.command;

import java.io.BufferedOutputStream;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintWriter;
import java.io.Writer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Standard output that writes {@link ByteText} as its original bytes, and records write errors. */
public final class StandardOutput extends PrintWriter {

    /** Any file that is not empty: Java 25 makes no system call to transfer an empty one. */
    private static final Path SOME_FILE =
            Path.of(System.getProperty("java.home"), "lib", "modules");

    /** The size of the buffer, and of the chunks in which long texts are written. */
    private static final int CHUNK_BYTES = 8 << 10;

    private final Target target;

    private StandardOutput(Target target) {
        super(target, true);
        this.target = target;
    }

    /** The standard output of this process. */
    public static StandardOutput open() {
        return to(new FileOutputStream(FileDescriptor.out));
    }

    static StandardOutput to(FileOutputStream file) {
        return new StandardOutput(new Target(file));
    }

    /** The first write error; empty if everything was written. */
    public Optional<IOException> failure() {
        return Optional.ofNullable(target.failure);
    }

    /** Whether the reader closed the pipe after reading some output, as {@code head} does. */
    public boolean wasClosedByReader() {
        return target.delivered && !hasReader();
    }

    /** False if the output is a pipe that has no reader. Only Linux can detect that. */
    public boolean hasReader() {
        try (FileChannel source = FileChannel.open(SOME_FILE)) {
            // From the file's end, this writes nothing, but still fails if the pipe has no reader.
            source.transferTo(source.size(), 1, target.file.getChannel());
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    private static final class Target extends Writer {

        private final FileOutputStream file;
        private final OutputStream buffer;
        private volatile @Nullable IOException failure;
        private volatile boolean delivered;

        Target(FileOutputStream file) {
            this.file = file;
            this.buffer = new BufferedOutputStream(file, CHUNK_BYTES);
        }

        @Override
        public void write(char[] text, int offset, int length) throws IOException {
            write(new String(text, offset, length));
        }

        @Override
        public void write(String text, int offset, int length) throws IOException {
            write(text.substring(offset, offset + length));
        }

        @Override
        public void write(String text) throws IOException {
            byte[] bytes = ByteText.bytes(text);
            for (int from = 0; from < bytes.length; from += CHUNK_BYTES) {
                int part = from;
                attempt(
                        () ->
                                buffer.write(
                                        bytes, part, Math.min(CHUNK_BYTES, bytes.length - part)));
                // A full chunk bypasses the buffer, so the reader has received it.
                delivered |= failure == null && bytes.length - from >= CHUNK_BYTES;
            }
        }

        @Override
        public void flush() throws IOException {
            attempt(buffer::flush);
            if (failure == null) {
                delivered = true;
            }
        }

        @Override
        public void close() throws IOException {
            attempt(buffer::close);
        }

        private interface Attempt {
            void run() throws IOException;
        }

        /**
         * Runs a write and records its failure. Does nothing after an earlier failure, since the
         * output would have a gap.
         */
        private void attempt(Attempt attempt) throws IOException {
            if (failure != null) {
                return;
            }
            try {
                attempt.run();
            } catch (IOException e) {
                failure = e;
                throw e;
            }
        }
    }
}
