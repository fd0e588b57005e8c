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

/** Standard output. Takes any bytes as {@link ByteText}, and knows whether they were written. */
public final class StandardOutput extends PrintWriter {

    private static final Path NOTHING = Path.of("/dev/null");

    /** As much as its buffer has. */
    private static final int PART_BYTES = 8 << 10;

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

    /** Why something could not be written; empty if all was. */
    public Optional<IOException> failure() {
        return Optional.ofNullable(target.failure);
    }

    /** Whether a reader took a part and has gone, as {@code head} does. */
    public boolean isLeft() {
        return target.taken && !hasReader();
    }

    /** Whether the output may still have a reader. Linux reports a pipe without one. */
    public boolean hasReader() {
        try (FileChannel nothing = FileChannel.open(NOTHING)) {
            // Even a transfer of no bytes fails if the pipe has lost its reader.
            nothing.transferTo(0, 1, target.file.getChannel());
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    private static final class Target extends Writer {

        private final FileOutputStream file;
        private final OutputStream buffer;
        private volatile @Nullable IOException failure;
        private volatile boolean taken;

        Target(FileOutputStream file) {
            this.file = file;
            this.buffer = new BufferedOutputStream(file, PART_BYTES);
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
            for (int from = 0; from < bytes.length; from += PART_BYTES) {
                int part = from;
                attempt(() -> buffer.write(bytes, part, Math.min(PART_BYTES, bytes.length - part)));
                // A whole part does not stay in the buffer.
                taken |= failure == null && bytes.length - from >= PART_BYTES;
            }
        }

        @Override
        public void flush() throws IOException {
            attempt(buffer::flush);
            if (failure == null) {
                taken = true;
            }
        }

        @Override
        public void close() throws IOException {
            attempt(buffer::close);
        }

        private interface Attempt {
            void run() throws IOException;
        }

        /** Writes nothing after a failure, since the output would have a gap. */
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
