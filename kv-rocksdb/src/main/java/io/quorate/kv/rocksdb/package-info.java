/**
 * Keys and values in RocksDB, one database for each store.
 *
 * <p>A store's directory holds {@code LOCK}, which keeps other processes out, and one {@code db-N}, the database.
 * Restoring a snapshot builds {@code db-N+1} beside it; as long as there is a file {@code db-N+1.building}, that
 * database is ignored. Deleting the file switches the store over. RocksDB writes its own messages to {@code db-N/LOG}
 * and keeps a few megabytes of them.
 *
 * <p>In a database, RocksDB's family {@code default} holds the store's metadata: the applied position, and which of
 * RocksDB's families ({@code family-ID}) holds which column family. So creating and dropping a column family is a
 * change of keys, written atomically with the data and the position; a crash keeps all of them or none. RocksDB's
 * families are created before such a write, and dropped after it is durable. A small one is emptied by that write
 * instead, and used again.
 *
 * <p>Applications choose it through {@link RocksKvStoreProvider}. To read the code, begin at {@code RocksKvStore} and
 * {@code RocksDatabase}.
 *
 * <ul>
 *   <li>Opening: {@code StoreDirectory}, {@code DatabaseOpening}, {@code DatabaseMetadata}, {@code NativeDatabase}.
 *   <li>Options, Bloom filters and caches: {@code NativeOptions}, from the settings in {@code RocksTuning}.
 *       {@code RowCache} serves reads of single keys. {@code SharedResources} has the memory that the stores of a node
 *       share.
 *   <li>Writing: {@code Writes}, {@code PendingWrite}, {@code EncodedBatch}, {@code RowSort}. {@code WriteBuffers}
 *       gathers small writes in a {@code RowBuffer}. {@code FamilyPool} and {@code StoreUpkeep} provide the families.
 *   <li>Reading: {@code QueryView}, {@code PinnedView}, {@code RangeReader}, {@code RocksCursor}. {@code Contents} and
 *       {@code MergedCursor} add the buffered rows.
 *   <li>Snapshots: {@code RocksSnapshot}, as files {@code LiveFiles} and {@link RocksCheckpointFormat}.
 *       {@code DatabaseLoader} fills a new database, with a {@code TableWriter} and a {@code DatabaseCreation}.
 *   <li>A full disk: {@code Writes} holds a {@code WriteBacklog} until {@code Reopening} tries again.
 *       {@code Compactions} and {@code FileScale} adapt to the free space.
 *   <li>Damage: {@code RocksErrors} decides what counts as such. {@code WriteTrail}, {@code ManifestMark} and
 *       {@code ManifestCheck} detect lost writes and files, and {@code TableScrub} wrong checksums.
 * </ul>
 */
@NullMarked
package io.quorate.kv.rocksdb;

import org.jspecify.annotations.NullMarked;
