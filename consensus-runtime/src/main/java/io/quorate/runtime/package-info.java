/**
 * The contract of a protocol core: a deterministic object that handles one {@link
 * io.quorate.runtime.Input} at a time and records the {@link io.quorate.runtime.Effects} that it
 * requests.
 *
 * <p>A core has no thread, clock, randomness, logging or I/O. The same inputs produce the same
 * effects, so a core can be replayed, simulated and model-checked, and runs unchanged on any
 * transport and storage.
 */
@NullMarked
package io.quorate.runtime;

import org.jspecify.annotations.NullMarked;
