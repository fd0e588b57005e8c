package io.quorate.kv.rocksdb;

import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** The disk is full. RocksDB has written nothing, and continues once space is free. */
final class StoreFullException extends IOException {

    private static final long serialVersionUID = 1L;

    StoreFullException(String message, @Nullable Exception cause) {
        super(message, cause);
    }
}
