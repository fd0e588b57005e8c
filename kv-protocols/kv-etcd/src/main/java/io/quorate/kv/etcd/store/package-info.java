/**
 * etcd's KV, Watch and Lease services at one node, independent of the wire protocol.
 *
 * <p>Begin at {@link EtcdStore}, which also has the largest size of a request, and at {@code ReplicatedStore}, which
 * implements it.
 *
 * <ul>
 *   <li>Calls: {@code KvCalls}, {@code LeaseCalls}. {@code KvRequests} validates requests and transactions, and
 *       {@code KvResponses} and {@code Errors} answer.
 *   <li>The way to the program: {@code Routes}, {@code RequestBatcher}.
 *   <li>Reads in several parts: {@code LongReads}, {@code RangeCounts}, {@code Sorts}.
 *   <li>Large replies: {@code ReplyMemory} decides which go to the {@link ReplySpool}.
 *   <li>Watches: {@code ServedStream} creates and cancels each {@code Watcher}. {@code AppliedEvents} takes events from
 *       the applying thread, and {@code WatchFeed} delivers them, a {@code Round} at a time, to each stream's
 *       {@code WatchOutbox}, which checks the client's rights.
 *   <li>Compaction: {@code Retention} schedules it by age or by count.
 *   <li>The whole store: {@link StoreImport}, {@link StoreHash}, {@link StoreCounts}.
 * </ul>
 */
@NullMarked
package io.quorate.kv.etcd.store;

import org.jspecify.annotations.NullMarked;
