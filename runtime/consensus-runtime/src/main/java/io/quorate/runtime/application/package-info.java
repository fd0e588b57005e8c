/**
 * Where a replica runs its application's code. Internal.
 *
 * <p>Every call of that code passes {@link ApplicationCode}. Queries, callbacks and listeners run on the replica's
 * {@link Callbacks}, which are {@link CallbackThreads} outside of simulations.
 */
@NullMarked
package io.quorate.runtime.application;

import org.jspecify.annotations.NullMarked;
