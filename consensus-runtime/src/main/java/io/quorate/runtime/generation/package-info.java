/**
 * Changes the engine of a running group. The group's history is a chain of generations, each served
 * by one engine. The package uses only the public engine API, so it works with every engine that
 * can start from an existing state at a given position.
 */
@NullMarked
package io.quorate.runtime.generation;

import org.jspecify.annotations.NullMarked;
