package com.example.store;

import io.quorate.api.Settings;
import io.quorate.kv.KvStore;
import io.quorate.kv.KvStoreContext;
import io.quorate.kv.KvStoreProvider;
import io.quorate.kv.MemoryKvStoreProvider;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;

/** Opens stores whose data is in memory, and in a journal of all operations. */
public final class JournalStoreProvider implements KvStoreProvider {

    @Override
    public String name() {
        return "journal";
    }

    @Override
    public String description() {
        return "in memory, with a journal on disk; for data that fits into memory";
    }

    @Override
    public boolean survivesProcess() {
        return true;
    }

    @Override
    public KvStore open(KvStoreContext context) {
        KvStore memory = memory(context);
        try {
            Files.createDirectories(context.directory());
            Journal journal = new Journal(context.directory(), context.selfDurable());
            journal.replay(memory);
            return new JournalStore(memory, journal);
        } catch (IOException e) {
            memory.close();
            throw new UncheckedIOException("cannot open " + context.directory(), e);
        }
    }

    private static KvStore memory(KvStoreContext context) {
        MemoryKvStoreProvider provider = new MemoryKvStoreProvider();
        return provider.open(
                new KvStoreContext(
                        context.directory(),
                        context.limits(),
                        context.selfDurable(),
                        Settings.defaults(provider)));
    }
}
