package io.quorate.kv.rocksdb;

import io.quorate.api.StateSnapshot;
import java.io.IOException;
import java.io.OutputStream;

/**
 * The snapshot of a store that cannot become durable at present. It fails when it is written, so
 * that the thread which applies operations does not have to wait for free space.
 */
record FailedSnapshot(long position, StoreFullException cause) implements StateSnapshot {

    @Override
    public void writeTo(OutputStream out) throws IOException {
        throw new StoreFullException(String.valueOf(cause.getMessage()), cause);
    }

    @Override
    public void close() {}
}
