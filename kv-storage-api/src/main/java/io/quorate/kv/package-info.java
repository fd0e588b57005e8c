/**
 * Keys and values in column families: operations and queries, their encoding, and the contract of stores.
 *
 * <p>Keys compare as unsigned bytes, everywhere. A key has at least one byte.
 *
 * <p>The author of a store begins at {@link KvStore}. The user of a client meets the data types and the errors.
 *
 * <ul>
 *   <li>Data: {@link KvEntry}, {@link KeyRange}, {@link Transaction}, {@link Mutation}. {@link ColumnFamilies} has the
 *       rules for names, and {@link KvLimits} the largest keys, values and commands.
 *   <li>Queries: {@link RangeQuery} and {@link RangeResult}; for watches {@link ChangeQuery}, {@link ChangePage} and
 *       {@link KvChange}.
 *   <li>Errors: {@link KvErrorCode}, {@link KvException}, {@link OutcomeUnknownException}, and {@link KvError} with the
 *       texts.
 *   <li>A store: {@link KvStoreProvider} opens it. It applies each {@link KvOperation}, and is read through a
 *       {@link KvView} and a {@link KvCursor}. {@link KvSnapshotFormat} and {@link KvDigest} are the same for all
 *       stores. {@link MemoryKvStoreProvider} provides the simplest one.
 *   <li>The log: {@link KvCommand}, which also bounds the timeouts of sessions; {@link KvOutcome}, {@link SessionCall},
 *       {@link ProgramCall}, {@link KvCommandCodec}.
 *   <li>What a node offers its clients: {@link KvDatabase}, {@link HeldVersion}, {@link KvStatistics}.
 * </ul>
 *
 * <p>The subpackage {@code program} has the contract of programs, and {@code state} the state machine above a store.
 */
@NullMarked
package io.quorate.kv;

import org.jspecify.annotations.NullMarked;
