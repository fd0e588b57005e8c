/**
 * The config of a node, from a TOML file, the environment and {@code --set}. An unknown setting is an error, except
 * that in another program's config file it usually causes only a warning.
 *
 * <p>Begin at {@link ConfigReader}. A new setting of the server goes into {@code ConfigSchema}, and then into
 * {@link NodeConfig} and {@link NodeConfigs}.
 *
 * <ul>
 *   <li>Reading is the job of {@code io.quorate.config.reader}. {@code ServerSources} adds the dialects,
 *       {@code ConfigAliases} and {@code MisplacedData}. The result is a {@link Config}, with each {@link Mistake}.
 *   <li>Checks: {@code ServerChecks} runs them; {@code ListenCheck}, {@code SecurityChecks}, {@link NodeFiles},
 *       {@link NodePorts}, and {@code IgnoredSettings} for settings without effect.
 *   <li>Parts of a node's config: {@link ClientAccess}, {@link FrontEndAddresses}, {@link NodeFolder},
 *       {@link AuditConfig}, {@link LogConfig}, {@link MeterConfig}.
 *   <li>Defaults that depend on the machine, such as the limits of clients: {@link ProcessLimits},
 *       {@code HeapDefaults}.
 *   <li>The manual: {@link ConfigReference} generates the reference page.
 * </ul>
 */
@NullMarked
package io.quorate.server.config;

import org.jspecify.annotations.NullMarked;
