package io.quorate.server.config;

/**
 * A value as it was given.
 *
 * @param text the value
 * @param origin its source: {@code file:line:column}, an environment variable, or {@code --set}
 * @param isInFile whether the config file has it, so that paths are relative to that file
 */
record ConfigValue(String text, String origin, boolean isInFile) {}
