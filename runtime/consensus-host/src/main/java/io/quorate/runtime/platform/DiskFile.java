package io.quorate.runtime.platform;

import java.io.IOException;
import java.nio.ByteBuffer;

/** An open file of a {@link Disk}. One thread writes; any thread may read. */
public interface DiskFile extends AutoCloseable {

    long size() throws IOException;

    /**
     * Writes the remaining bytes of {@code source}. They are durable only after {@link #sync}.
     *
     * @throws DiskFullException if the disk is full; some of the bytes may have been written. Overwriting bytes that
     *     were already durable needs no free space
     */
    void write(long offset, ByteBuffer source) throws IOException;

    /**
     * Reads until {@code target} is full or the file ends.
     *
     * @return how many bytes were read
     */
    int read(long offset, ByteBuffer target) throws IOException;

    /** Truncates the file to {@code size}, or extends it with zeros. */
    void setSize(long size) throws IOException;

    /**
     * Makes all written bytes durable. If it throws, it is unknown which bytes are durable, and a retry would prove
     * nothing: the kernel may have dropped the dirty pages.
     */
    void sync() throws IOException;

    @Override
    void close() throws IOException;
}
