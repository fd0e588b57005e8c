/**
 * The one reader of configs, for the server, for Spring and for plain Java. It reports all mistakes at once.
 *
 * <p>Begin at {@link Reading}. A {@link Schema} declares the keys, {@link ConfigSources} merges the file and its
 * overrides, and a reading checks the values and collects each {@link ConfigError}.
 *
 * <ul>
 *   <li>Files and values as people save and type them: {@link SavedToml}, {@link ConfigPaths}, {@link Similar}.
 *       {@link TypedValues} spells choices, and makes an {@code Expansion} of each value with variables;
 *       {@link References} keeps what was written.
 *   <li>What every replica has: {@link ReplicaKeys}, {@link Part}, {@link MemberTables}, {@link BackupTable},
 *       {@link TransportChangeTable}, {@link PeerPort}.
 *   <li>Their checks: {@link ReplicaChecks}, and {@link UnusedSettings} for settings without effect.
 * </ul>
 */
@NullMarked
package io.quorate.config.reader;

import org.jspecify.annotations.NullMarked;
