/**
 * The parts of the replicated key-value group: its store, state machine, engine and database. The
 * parts that belong to the node as a whole are in the package {@code node}.
 */
@NullMarked
package io.quorate.server.group;

import org.jspecify.annotations.NullMarked;
