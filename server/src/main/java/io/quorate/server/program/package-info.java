/**
 * Tracks which members can run which programs, and proposes the commands that expire keys, wake programs, and upgrade
 * the format of the state.
 *
 * <p>Begin at {@link MemberPrograms}, which decides which version runs.
 *
 * <ul>
 *   <li>Versions: {@code ClusterPrograms} has the rule for further namespaces, {@code NewcomerCheck} that for new
 *       members, and {@code QueryVersions} that for queries. {@link MissingPrograms} reports what this node lacks.
 *   <li>Commands: {@code ProgramCommands} proposes calls, {@link KeyExpiry} time ticks, {@link WakeUps} wake-ups, and
 *       {@link StateResumption} the first command after a restore.
 * </ul>
 */
@NullMarked
package io.quorate.server.program;

import org.jspecify.annotations.NullMarked;
