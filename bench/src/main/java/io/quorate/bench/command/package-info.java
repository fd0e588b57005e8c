/** {@code quorate bench}: a class for each of its commands. */
@NullMarked
package io.quorate.bench.command;

import org.jspecify.annotations.NullMarked;
