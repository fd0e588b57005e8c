/** The invariants of Raft across nodes. They are in the package of the core to read its state, which is not public. */
@NullMarked
package io.quorate.raft.core;

import org.jspecify.annotations.NullMarked;
