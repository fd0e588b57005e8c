/** {@code quorate status}, and {@code quorate cluster} with a class for each subcommand. */
@NullMarked
package io.quorate.cli.cluster;

import org.jspecify.annotations.NullMarked;
