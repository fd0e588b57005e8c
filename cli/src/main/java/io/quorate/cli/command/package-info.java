/** What all commands share: base classes, connecting to a cluster, output, and error reporting. */
@NullMarked
package io.quorate.cli.command;

import org.jspecify.annotations.NullMarked;
