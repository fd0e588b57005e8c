package io.quorate.config.reader;

/**
 * A value as it was given.
 *
 * @param text the value
 * @param origin its source: {@code file:line:column}, a variable, a property, or {@code --set}
 * @param isInFile whether the config file has it, so that paths are relative to that file
 */
public record ConfigValue(String text, String origin, boolean isInFile) {}
