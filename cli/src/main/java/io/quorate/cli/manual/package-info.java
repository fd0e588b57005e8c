/** Generates shell completions and manual pages from the definitions of the commands. */
@NullMarked
package io.quorate.cli.manual;

import org.jspecify.annotations.NullMarked;
