/**
 * The commands on streams and their consumer groups.
 *
 * <p>A stream is one {@link io.quorate.kv.resp.program.data.Tree} with these keys, in this order. Numbers are
 * big-endian, an id has 16 bytes, and a name that is not last in a key is prefixed with its length.
 *
 * <ul>
 *   <li>{@code e id}: an entry. The entries come first, so an entry's index in the tree is its index in the stream.
 *   <li>{@code h}: the header. An empty stream keeps it, and it shares a page with the newest entries.
 *   <li>{@code i group}: a group's last delivered id and its count of read entries.
 *   <li>{@code m group c consumer}: the time at which a consumer was last seen.
 *   <li>{@code m group p id}: a pending entry's delivery time, delivery count and consumer.
 *   <li>{@code m group q consumer id}: empty; the index of the pending entries by consumer.
 * </ul>
 *
 * <p>Times are Unix times in milliseconds, taken from the replicated clock.
 *
 * <p>Begin at {@link StreamCommands} and {@code StoredStream}.
 *
 * <ul>
 *   <li>Entries: {@code StreamEntry}, {@link StreamId}, {@code NewId}, {@code Header}, {@code Block}, {@code Trimming}.
 *   <li>Consumer groups: {@code ConsumerGroup}, {@code PendingEntry}, {@link GroupDelivery}, {@code Claim},
 *       {@code Progress}.
 *   <li>Further commands: {@code ReadCommands}, {@code GroupCommands}, {@code PendingCommands}, {@code ClaimCommands},
 *       {@code InfoCommands}.
 *   <li>Whole streams: {@link StreamContents}, {@link StreamParts}.
 * </ul>
 */
@NullMarked
package io.quorate.kv.resp.program.stream;

import org.jspecify.annotations.NullMarked;
