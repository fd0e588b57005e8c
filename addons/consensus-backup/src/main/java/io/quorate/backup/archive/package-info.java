/**
 * The objects of one group in a store: their names, formats and encryption. Begin at
 * {@link io.quorate.backup.archive.Archive}. Internal.
 *
 * <ul>
 *   <li>The log: {@link LogObject}, {@link LogName}, {@link LoggedCommand}. A {@link Heartbeat} says where it should
 *       end.
 *   <li>Snapshots: {@link SnapshotIndex}, {@link SnapshotName}, {@link SnapshotSurvey}.
 *   <li>Encryption: {@link Recipients} are the public keys, and {@link Identities} the secret ones.
 * </ul>
 */
@NullMarked
package io.quorate.backup.archive;

import org.jspecify.annotations.NullMarked;
