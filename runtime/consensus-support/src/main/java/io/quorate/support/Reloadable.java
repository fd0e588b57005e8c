package io.quorate.support;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/**
 * A value that is read from files which may change while a node runs, such as certificates. If the changed files cannot
 * be used, it keeps the previous value, and remembers why. Thread-safe.
 *
 * @param <T> the parsed content of the files
 */
public final class Reloadable<T> implements Supplier<T> {

    /** Only this many bytes of a file are compared, so a change after them is not detected. */
    private static final int COMPARED_BYTES_MAX = 4 << 20;

    /** What a {@link #reload} has found. */
    public enum Outcome {
        /**
         * The value was not replaced, and there is no new problem: the files are unchanged, are still being written, or
         * were refused for the same reason as before.
         */
        UNCHANGED,
        /** The files have changed, and the value was reloaded from them. */
        LOADED,
        /** The changed files cannot be used, for a new reason that {@link #problem} returns. */
        REFUSED
    }

    private final List<Path> files;
    private final UnaryOperator<T> next;
    private volatile T value;
    private volatile Optional<String> problem = Optional.empty();
    private List<Object> loaded;

    /**
     * Reads the files for the first time.
     *
     * @param first reads them; its exception is passed on
     * @param next reads them again, given the present value. It throws a {@link RuntimeException} that names the file
     *     if they cannot be used
     */
    public Reloadable(List<Path> files, Supplier<T> first, UnaryOperator<T> next) {
        this.files = List.copyOf(files);
        this.next = next;
        this.loaded = state();
        this.value = first.get();
    }

    /** The last value that could be read. Never blocks. */
    @Override
    public T get() {
        return value;
    }

    /**
     * Why {@link #reload} refused the changed files and kept the previous value; empty if there is no such problem.
     * Never blocks.
     */
    public Optional<String> problem() {
        return problem;
    }

    /**
     * Reads the files if they have changed. Refused files are tried again each time, since the cause of the refusal may
     * disappear although the files stay the same.
     */
    public synchronized Outcome reload() {
        List<Object> now = state();
        if (now.equals(loaded)) {
            problem = Optional.empty();
            return Outcome.UNCHANGED;
        }
        try {
            T read = next.apply(value);
            if (!state().equals(now)) {
                // The files changed while they were being read. The next reload reads them again.
                return Outcome.UNCHANGED;
            }
            value = read;
            loaded = now;
            problem = Optional.empty();
            return Outcome.LOADED;
        } catch (RuntimeException e) {
            Optional<String> known = problem;
            problem = Optional.of(String.valueOf(e.getMessage()));
            return problem.equals(known) ? Outcome.UNCHANGED : Outcome.REFUSED;
        }
    }

    /**
     * The content and permissions of the files, which are compared to detect a change. Comparing modification times and
     * sizes would not suffice, since copying a file can preserve both.
     */
    private List<Object> state() {
        List<Object> state = new ArrayList<>();
        for (Path file : files) {
            try (InputStream in = Files.newInputStream(file)) {
                state.add(ByteBuffer.wrap(in.readNBytes(COMPARED_BYTES_MAX)));
                if (file.getFileSystem().supportedFileAttributeViews().contains("posix")) {
                    state.add(Files.getPosixFilePermissions(file));
                }
            } catch (IOException e) {
                state.add(e.toString());
            }
        }
        return state;
    }
}
