package io.quorate.kv;

/**
 * Encoded bytes use a format version, a kind or a field that only a newer version of Quorate knows. Unlike a malformed
 * command, such a command has an effect on the nodes that know it, so a node must not skip it.
 */
public final class UnknownFormatException extends IllegalArgumentException {

    private static final long serialVersionUID = 1L;

    public UnknownFormatException(String message) {
        super(message);
    }
}
