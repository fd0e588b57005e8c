/**
 * Replicates an application's keys and values in RocksDB. Begin at {@link RocksStore}; commands and queries see
 * {@link KeyValues}.
 *
 * <p>A {@code Transaction} reads the committed rows through the uncommitted {@code Batch}, and a {@code Scan} merges
 * the two. {@code Layout} says where keys lie in the underlying store, and {@code PlainDatabase} reads a RocksDB that
 * the application has written itself, by its {@code StoredOptions}.
 */
@NullMarked
package io.quorate.store.rocksdb;

import org.jspecify.annotations.NullMarked;
