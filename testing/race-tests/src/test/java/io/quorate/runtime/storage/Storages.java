package io.quorate.runtime.storage;

import static io.quorate.api.Replicas.CLUSTER;
import static io.quorate.api.Replicas.ONE;

import io.quorate.api.Settings;
import io.quorate.api.Storage;
import io.quorate.api.StorageContext;
import io.quorate.runtime.storage.memory.MemoryContents;
import io.quorate.runtime.storage.memory.MemoryStorage;
import java.nio.file.Path;
import java.util.Map;

/** Storages for scenarios. */
public final class Storages {

    static final int SEGMENT_BYTES = 16 << 10;

    /** The settings of a log with the smallest segments. */
    public static final Settings SMALL =
            Settings.of(new WalStorageProvider(), Map.of("segment_bytes", "" + SEGMENT_BYTES));

    private Storages() {}

    public static StorageContext context(String engine) {
        return new StorageContext(CLUSTER, ONE, engine, Path.of("races"), SMALL);
    }

    public static Storage inMemory() {
        return new MemoryStorage(MemoryContents.of(context("mock")), "races");
    }
}
