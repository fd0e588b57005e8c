/**
 * The config of a node, from a TOML file, the environment and {@code --set}. An unknown setting is
 * an error.
 */
@NullMarked
package io.quorate.server.config;

import org.jspecify.annotations.NullMarked;
