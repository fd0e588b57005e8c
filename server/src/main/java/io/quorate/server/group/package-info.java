/**
 * The parts of the replicated key-value group: its store, state machine, engine and database. The parts that belong to
 * the node as a whole are in the package {@code node}.
 *
 * <p>{@link KvGroup} builds the key-value parts of any group. The package {@code replica} builds a whole replica around
 * it.
 */
@NullMarked
package io.quorate.server.group;

import org.jspecify.annotations.NullMarked;
