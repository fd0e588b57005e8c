package io.quorate.api.internal;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Objects;
import java.util.UUID;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Where a {@link Spool} keeps its file. It reaches the state machine through the calling thread, and so passes any
 * wrapper of the application's. Internal.
 *
 * @hidden
 */
public final class SpoolFolder {

    /** Keeps spools in the heap. */
    public static final SpoolFolder NONE = new SpoolFolder(null, () -> 0);

    /** Null outside a call: a value that stays on a thread of the host keeps its class loader. */
    private static final ThreadLocal<@Nullable SpoolFolder> CURRENT = new ThreadLocal<>();

    /**
     * A call of a state machine. Internal.
     *
     * @hidden
     */
    public interface Call<T, E extends Exception> {
        T run() throws E;
    }

    private final @Nullable Path path;
    private final LongSupplier spareBytes;

    /**
     * @param path need not exist: a replica whose storage is in memory has no folder
     * @param spareBytes how much more of the disk may be taken now
     */
    public SpoolFolder(@Nullable Path path, LongSupplier spareBytes) {
        this.path = path;
        this.spareBytes = spareBytes;
    }

    /** Runs a call, whose new spools use this folder. */
    public <T, E extends Exception> T during(Call<T, E> call) throws E {
        SpoolFolder outer = CURRENT.get();
        CURRENT.set(this);
        try {
            return call.run();
        } finally {
            CURRENT.set(outer);
        }
    }

    static SpoolFolder current() {
        return Objects.requireNonNullElse(CURRENT.get(), NONE);
    }

    boolean exists() {
        return path != null && Files.isDirectory(path);
    }

    void requireSpare(int bytes) throws IOException {
        if (spareBytes.getAsLong() < bytes) {
            throw new IOException(path + " has no space left for a copy of the state");
        }
    }

    /** Opens a new file that ends with its channel, or with the process. */
    FileChannel newFile() throws IOException {
        return PrivateFiles.open(
                Objects.requireNonNull(path).resolve("state-" + UUID.randomUUID() + ".part"),
                StandardOpenOption.CREATE_NEW,
                StandardOpenOption.READ,
                StandardOpenOption.WRITE,
                StandardOpenOption.DELETE_ON_CLOSE);
    }
}
