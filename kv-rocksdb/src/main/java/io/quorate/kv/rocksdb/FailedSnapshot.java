package io.quorate.kv.rocksdb;

import io.quorate.api.StateSnapshot;
import java.io.IOException;
import java.io.OutputStream;

/**
 * A snapshot that fails when it is written, because the store cannot be flushed to a full disk. The failure is
 * deferred, so that the applying thread does not have to wait for free space.
 */
record FailedSnapshot(long position, StoreFullException cause) implements StateSnapshot {

    @Override
    public void writeTo(OutputStream out) throws IOException {
        throw new StoreFullException(String.valueOf(cause.getMessage()), cause);
    }

    @Override
    public void close() {}
}
