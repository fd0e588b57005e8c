package io.quorate.kv.rocksdb;

import io.quorate.api.Setting;
import io.quorate.api.SettingProblem;
import io.quorate.api.Settings;
import io.quorate.kv.KvStore;
import io.quorate.kv.KvStoreContext;
import io.quorate.kv.KvStoreProvider;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileSystemException;
import java.util.List;
import java.util.Optional;

/** Keeps keys and values in RocksDB. */
public final class RocksKvStoreProvider implements KvStoreProvider {

    @Override
    public String name() {
        return "rocksdb";
    }

    @Override
    public String description() {
        return "on disk, in RocksDB: survives the process, and holds more than memory does";
    }

    @Override
    public List<Setting> settings() {
        return RocksTuning.SETTINGS;
    }

    @Override
    public List<SettingProblem> problems(Settings settings) {
        return RocksTuning.problems(settings);
    }

    @Override
    public boolean survivesProcess() {
        return true;
    }

    @Override
    public KvStore open(KvStoreContext context) {
        return open(context, RocksTuning.of(context.settings(), context.selfDurable()));
    }

    @Override
    public KvStore openBeside(KvStore first, KvStoreContext context) {
        return first instanceof RocksKvStore rocks
                ? open(context, rocks.tuning().ofFurtherStore(context.selfDurable()))
                : open(context);
    }

    private static KvStore open(KvStoreContext context, RocksTuning tuning) {
        try {
            return RocksKvStore.open(context.directory(), tuning);
        } catch (IOException e) {
            throw failure(context, e);
        }
    }

    @Override
    public Optional<KvStore> openForTrial(KvStoreContext context) {
        try {
            return RocksKvStore.openReadOnly(
                    context.directory(), RocksTuning.of(context.settings(), context.selfDurable()));
        } catch (IOException e) {
            throw failure(context, e);
        }
    }

    private static RuntimeException failure(KvStoreContext context, IOException e) {
        if (e instanceof ForeignDatabaseException foreign) {
            return foreign.asMismatch();
        }
        return e instanceof DamagedDatabaseException
                ? DamagedDatabaseException.unchecked(e)
                : new UncheckedIOException(
                        "the store in " + context.directory() + " cannot be opened: " + reason(e), e);
    }

    /**
     * The reason for an error message. For a file system exception it includes the class, since the exception's message
     * is often only the path.
     */
    private static String reason(IOException e) {
        return e instanceof FileSystemException ? e.toString() : String.valueOf(e.getMessage());
    }
}
