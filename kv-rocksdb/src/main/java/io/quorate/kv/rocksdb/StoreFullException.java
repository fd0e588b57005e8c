package io.quorate.kv.rocksdb;

import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** RocksDB cannot write for lack of disk space, quota or file descriptors. */
final class StoreFullException extends IOException {

    private static final long serialVersionUID = 1L;

    StoreFullException(String message, @Nullable Exception cause) {
        super(message, cause);
    }
}
