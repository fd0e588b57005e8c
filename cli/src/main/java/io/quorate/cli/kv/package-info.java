/** {@code quorate kv}, with a class for each subcommand, and its interactive shell. */
@NullMarked
package io.quorate.cli.kv;

import org.jspecify.annotations.NullMarked;
