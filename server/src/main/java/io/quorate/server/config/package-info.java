/**
 * The config of a node, from a TOML file, the environment and {@code --set}. An unknown setting is
 * an error, except that in another program's config file it usually causes only a warning.
 */
@NullMarked
package io.quorate.server.config;

import org.jspecify.annotations.NullMarked;
