/**
 * The contract of a protocol core: a deterministic object that handles one {@link
 * io.quorate.runtime.Input} at a time and records the {@link io.quorate.runtime.Effects} that it
 * requests.
 *
 * <p>A core has no thread, clock, randomness, logging or I/O. The same inputs produce the same
 * effects, so a core can be replayed, simulated and model-checked, and runs unchanged on any
 * transport and storage.
 *
 * <p>Begin at {@link ProtocolCore}. The subpackages run cores, and build a replica around them:
 *
 * <ul>
 *   <li>An engine: {@code core} has building blocks for cores, {@code host} runs a core, and {@code
 *       storage} has the log and the snapshots. {@code platform} has the contracts of their threads
 *       and disks.
 *   <li>A replica: {@code group} assembles it, {@code session} implements {@code submit}, {@code
 *       admission} refuses an overload, {@code generation} changes its engine, and {@code replica}
 *       connects it to the API.
 *   <li>What a replica has applied: {@code position} lets reads wait for it, and {@code feed} lets
 *       an application follow it. {@code caller} serves other processes.
 *   <li>Between replicas: {@code peer} carries requests, {@code forward} work for the leader, and
 *       {@code transfer} snapshots. {@code dual} changes their transport.
 *   <li>Protecting the data: {@code history} keeps groups apart, {@code database} ties a state on
 *       disk to its group, {@code digest} compares states, {@code verdict} rejects commands that
 *       fail everywhere, {@code repair} mends a storage, and {@code rejoin} replaces a lost one.
 *       {@code start} runs both as a replica starts. {@code backup} writes backups, and {@code
 *       restore} restores them.
 *   <li>Many groups: {@code node} hosts them, and {@code placement} moves them between nodes.
 *   <li>Small tools: {@code support}, and {@code poll} for waiting.
 * </ul>
 */
@NullMarked
package io.quorate.runtime;

import org.jspecify.annotations.NullMarked;
