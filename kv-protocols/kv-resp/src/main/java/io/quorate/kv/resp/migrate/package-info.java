/**
 * {@code quorate migrate redis}: dumps each key of a running server, and restores it by calls of the program. This code
 * runs in the command, not in a node.
 *
 * <p>Begin at {@link RespMigrationProvider}, and then at {@code Migration}.
 *
 * <ul>
 *   <li>The source: {@code Dumper} reads its keys over the {@code SourceLink}; {@code SourceState}, {@code SourceAcl}.
 *   <li>The target: {@code Restorer} stores them in the {@code Cluster}. A large value goes in {@code ValueCommands} or
 *       {@code StreamPieces} to a {@code TemporaryKey}.
 *   <li>The result: {@code Tally}, {@code ExtraKeys}.
 * </ul>
 */
@NullMarked
package io.quorate.kv.resp.migrate;

import org.jspecify.annotations.NullMarked;
