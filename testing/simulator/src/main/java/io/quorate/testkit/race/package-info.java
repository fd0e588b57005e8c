/**
 * Compares the speed of engines: each runs the same scenario in virtual time. A race here is a comparison, not a data
 * race.
 */
@NullMarked
package io.quorate.testkit.race;

import org.jspecify.annotations.NullMarked;
