/**
 * The simulations and searches of Multi-Paxos. They are in the package of the engine to use its codec.
 *
 * <p>The invariants are in the subpackage {@code core}.
 */
@NullMarked
package io.quorate.paxos;

import org.jspecify.annotations.NullMarked;
