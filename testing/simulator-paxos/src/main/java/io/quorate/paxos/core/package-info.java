/**
 * The invariants of Multi-Paxos across nodes. They are in the package of the core to read its state, which is not
 * public.
 */
@NullMarked
package io.quorate.paxos.core;

import org.jspecify.annotations.NullMarked;
