/**
 * The client of the key-value server. It finds the leader, retries the calls that are safe to retry, and reports for
 * each write whether it took effect, did not, or may have.
 *
 * <p>Begin at {@link KvClient}, which takes a {@link KvClientConfig}. {@link KvNow} has its methods in blocking form.
 *
 * <ul>
 *   <li>Data: {@link KvTransaction} reads and buffers writes, {@link KvScan} reads long ranges, {@link KvWatch}
 *       delivers changes, and a {@link KvSession} makes writes take effect exactly once.
 *   <li>Failures and retries: {@link KvClientException}, {@link RetryPolicy}, {@link RetryLimit}.
 *   <li>Administration: {@link KvAdmin}, {@link KvNamespaces}, {@link ClusterMembers}, {@link ClusterEngine}.
 * </ul>
 *
 * <p>Inside, {@code Calls} retries each {@code KvRequest} by the rules of its {@code CallKind}, at a
 * {@code NodeConnection} of each node. {@code Caller} stands for the user who may give up on a write.
 * {@code TransactionLoop} retries after conflicts, {@code ScanPages} fetches a scan's pages, and {@code WatchStream} a
 * watch's events. {@code LongOperations} waits for snapshots, digests and backups, while its {@code ProgressWatch} sees
 * them advance.
 */
@NullMarked
package io.quorate.kv.client;

import org.jspecify.annotations.NullMarked;
