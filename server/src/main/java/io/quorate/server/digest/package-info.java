/**
 * Digests of the state, and rebuilding it: replicas compare digests at fixed positions; one that has diverged from the
 * majority stops, and can be rebuilt from the state of another.
 *
 * <p>{@link IntervalDigests} and {@link RequestedDigests} take digests, {@link DivergenceCheck} compares them, and
 * {@link Rebuild} replaces a diverged state.
 */
@NullMarked
package io.quorate.server.digest;

import org.jspecify.annotations.NullMarked;
