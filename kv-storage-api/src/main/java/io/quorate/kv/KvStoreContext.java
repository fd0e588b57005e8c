package io.quorate.kv;

import io.quorate.api.Settings;
import java.nio.file.Path;

/**
 * The parameters for opening a store.
 *
 * @param directory its directory, which nothing else uses; created if it is absent
 * @param limits the limits that are checked before an operation reaches the store
 * @param selfDurable true if no log holds the operations, so that each {@link KvStore#apply} has to be durable when it
 *     returns; false if a log can replay operations that were lost in a crash
 * @param settings the settings that are specific to this kind of store
 */
public record KvStoreContext(Path directory, KvLimits limits, boolean selfDurable, Settings settings) {}
