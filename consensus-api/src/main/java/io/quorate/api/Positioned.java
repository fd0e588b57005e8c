package io.quorate.api;

import org.jspecify.annotations.Nullable;

/**
 * The result of a command or a query, with its position.
 *
 * @param position for a command, where it took effect, or a later position if it was repeated. For a query, exactly
 *     that of the state that it saw
 * @param <T> the type of the result
 */
public record Positioned<T extends @Nullable Object>(T value, Position position) {}
