package io.quorate.server.dialect;

/**
 * A value of a config file.
 *
 * @param text the value
 * @param origin its location, {@code file:line:column}
 */
public record Given(String text, String origin) {

    Given with(String other) {
        return new Given(other, origin);
    }
}
