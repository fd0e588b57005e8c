/** Writes and verifies backup files, and restores a new cluster from them. */
@NullMarked
package io.quorate.cli.backup;

import org.jspecify.annotations.NullMarked;
