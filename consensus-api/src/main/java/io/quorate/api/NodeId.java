package io.quorate.api;

import org.jspecify.annotations.Nullable;

/**
 * The ID of a node in its cluster. An ID is never reused for another node.
 *
 * @param value 1 to 65,535
 */
public record NodeId(int value) implements Comparable<NodeId> {

    /** The largest ID. */
    public static final int MAX = 65_535;

    public NodeId {
        if (value < 1 || value > MAX) {
            throw new IllegalArgumentException("node id " + value + " is not between 1 and " + MAX);
        }
    }

    public static NodeId of(int value) {
        return new NodeId(value);
    }

    /**
     * Parses a decimal node ID, ignoring surrounding white space.
     *
     * @throws IllegalArgumentException if {@code text} is not a decimal number from 1 to {@value #MAX}; the message
     *     contains the text
     */
    public static NodeId parse(String text) {
        try {
            return new NodeId(Integer.parseInt(text.strip()));
        } catch (NumberFormatException e) {
            throw new IllegalArgumentException("node id '" + text + "' is not a number between 1 and " + MAX, e);
        }
    }

    @Override
    public int compareTo(NodeId other) {
        return Integer.compare(value, other.value);
    }

    // Written by hand: the consensus protocols compare IDs constantly, and a record's generated
    // equals is slow until the JIT compiles it.
    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof NodeId id && id.value == value;
    }

    @Override
    public int hashCode() {
        return value;
    }

    /** The bare number. */
    @Override
    public String toString() {
        return Integer.toString(value);
    }
}
