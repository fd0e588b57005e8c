/**
 * The config of a node, from a TOML file, the environment and {@code --set}. An unknown setting is an error, except
 * that in another program's config file it usually causes only a warning.
 *
 * <p>Begin at {@link ConfigReader}. A new setting of the server goes into {@code ConfigSchema}, and then into
 * {@link NodeConfig} and {@link NodeConfigs}.
 *
 * <ul>
 *   <li>Reading: {@code ConfigSources} merges the file, the environment and {@code --set}; {@code SavedToml},
 *       {@code ConfigAliases}, {@code ConfigPaths}, {@code MemberTables}. The result is a {@link Config}, with each
 *       {@link Mistake}.
 *   <li>Values as people type them: {@code TypedValues} spells choices, and makes an {@code Expansion} of each value
 *       with variables; {@link References} keeps what was written.
 *   <li>Checks: {@code ListenCheck}, {@code SecurityChecks}, {@link NodeFiles}, {@link NodePorts}, and
 *       {@code IgnoredSettings} for settings without effect.
 *   <li>Parts of a node's config: {@link ClientAccess}, {@link FrontEndAddresses}, {@link NodeFolder},
 *       {@link AuditConfig}, {@link BackupConfig}, {@link LogConfig}, {@link MeterConfig},
 *       {@link TransportChangeConfig}.
 *   <li>Defaults that depend on the machine, such as the limits of clients: {@link ProcessLimits},
 *       {@code HeapDefaults}.
 *   <li>The manual: {@link ConfigReference} generates the reference page.
 * </ul>
 */
@NullMarked
package io.quorate.server.config;

import org.jspecify.annotations.NullMarked;
