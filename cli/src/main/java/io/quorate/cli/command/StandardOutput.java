package io.quorate.cli.command;

import java.io.BufferedOutputStream;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintWriter;
import java.io.Writer;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.Pipe;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Standard output that writes {@link ByteText} as its original bytes, and records write errors. */
public final class StandardOutput extends PrintWriter {

    /** Any file that is not empty: Java 25 makes no system call to transfer an empty one. */
    private static final Path SOME_FILE = Path.of(System.getProperty("java.home"), "lib", "modules");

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

    /** False if a command's output is standard output, and a pipe whose reader has exited. */
    public static boolean isRead(PrintWriter out) {
        return !(out instanceof StandardOutput output) || output.hasReader();
    }

    /** The first write error; empty if everything was written. */
    public Optional<IOException> failure() {
        return Optional.ofNullable(target.failure);
    }

    /** Whether a write has failed because the reader closed the pipe, as {@code head} does. */
    public boolean wasClosedByReader() {
        return failure().filter(StandardOutput::isBrokenPipe).isPresent();
    }

    /** False if the output is a pipe that has no reader. Only Linux can detect that. */
    boolean hasReader() {
        try (FileChannel source = FileChannel.open(SOME_FILE)) {
            // From the file's end, this writes nothing, but still fails if the pipe has no reader.
            source.transferTo(source.size(), 1, target.file.getChannel());
            return true;
        } catch (IOException e) {
            return !isBrokenPipe(e);
        }
    }

    /**
     * Java reports the cause of a failed write only as the system's message, which may be translated. So this breaks a
     * pipe of its own, and compares the messages.
     */
    private static boolean isBrokenPipe(IOException failure) {
        try {
            Pipe pipe = Pipe.open();
            pipe.source().close();
            try (Pipe.SinkChannel sink = pipe.sink()) {
                sink.write(ByteBuffer.allocate(1));
            }
            return false;
        } catch (IOException broken) {
            return Objects.equals(broken.getMessage(), failure.getMessage());
        }
    }

    private static final class Target extends Writer {

        private final FileOutputStream file;
        private final OutputStream buffer;
        private volatile @Nullable IOException failure;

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
                attempt(() -> buffer.write(bytes, part, Math.min(CHUNK_BYTES, bytes.length - part)));
            }
        }

        @Override
        public void flush() throws IOException {
            attempt(buffer::flush);
        }

        @Override
        public void close() throws IOException {
            attempt(buffer::close);
        }

        private interface Attempt {
            void run() throws IOException;
        }

        /**
         * Runs a write and records its failure. Does nothing after an earlier failure, since the output would have a
         * gap.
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
