/**
 * {@code quorate compare}. {@link CompareCommand} runs each of the {@code Entrants} through the built-in
 * {@code Courses}, or through those of the {@code OwnCase}, and prints the {@code CompareReport}.
 */
@NullMarked
package io.quorate.simulation.compare;

import org.jspecify.annotations.NullMarked;
