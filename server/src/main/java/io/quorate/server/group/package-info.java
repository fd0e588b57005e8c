/**
 * The parts of the replicated key-value group: its store, state machine, engine and database. The
 * parts that all groups of a node would share are in {@code node}.
 */
@NullMarked
package io.quorate.server.group;

import org.jspecify.annotations.NullMarked;
