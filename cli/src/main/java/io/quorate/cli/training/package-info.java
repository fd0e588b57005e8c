/** The load that {@code quorate-prepare} puts on its cluster. */
@NullMarked
package io.quorate.cli.training;

import org.jspecify.annotations.NullMarked;
