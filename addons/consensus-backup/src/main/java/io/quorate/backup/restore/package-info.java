/**
 * Reads an archive: {@link io.quorate.backup.restore.Coverage} says what it holds,
 * {@link io.quorate.backup.restore.StateRestore} rebuilds a state, {@link Reach} says what that lacks, and
 * {@link io.quorate.backup.restore.Verifier} checks all of it. Internal.
 */
@NullMarked
package io.quorate.backup.restore;

import org.jspecify.annotations.NullMarked;
