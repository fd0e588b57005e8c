package io.quorate.runtime.support;

import java.io.Closeable;
import java.io.IOException;
import java.io.OutputStream;
import java.util.List;

/**
 * Internal: a state as files that stay readable until this is closed, however the state changes.
 *
 * @param format the name of their {@link io.quorate.api.CheckpointFormat}; empty if the only file is the state as a
 *     stream
 * @param resource is closed with this
 */
public record StateFiles(long position, String format, List<File> files, Closeable resource) implements Closeable {
    /** The name of the only file of a stream. */
    public static final String STREAM = "state";

    /**
     * One of the files.
     *
     * @param version equal for two files of one name only if their contents are
     */
    public record File(String name, String version, Content content) {}

    /** Writes a file's bytes, once. It may notice damage only after the last of them. */
    public interface Content {
        void writeTo(OutputStream out) throws IOException;
    }

    public StateFiles {
        files = List.copyOf(files);
    }

    @Override
    public void close() throws IOException {
        resource.close();
    }
}
