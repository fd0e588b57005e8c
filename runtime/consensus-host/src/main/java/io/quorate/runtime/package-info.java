/**
 * The contract of a protocol core: a deterministic object that handles one {@link io.quorate.runtime.Input} at a time
 * and records the {@link io.quorate.runtime.Effects} that it requests.
 *
 * <p>A core has no thread, clock, randomness, logging or I/O. The same inputs produce the same effects, so a core can
 * be replayed, simulated and model-checked, and runs unchanged on any transport and storage.
 *
 * <p>Begin at {@link ProtocolCore}. The subpackages run cores:
 *
 * <ul>
 *   <li>{@code core} has building blocks for cores.
 *   <li>{@code host} runs a core, and {@code platform} has the contracts of its threads and disks.
 *   <li>{@code transfer} carries snapshots between replicas.
 *   <li>{@code support} has small tools.
 * </ul>
 *
 * <p>The modules {@code consensus-storage} and {@code consensus-runtime} add further subpackages, which an engine does
 * not use.
 */
@NullMarked
package io.quorate.runtime;

import org.jspecify.annotations.NullMarked;
