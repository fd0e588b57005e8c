package io.quorate.runtime.storage;

import java.io.IOException;

/** Bytes of a file cannot be read, as on a bad sector. */
final class UnreadableException extends IOException {

    private static final long serialVersionUID = 1;

    UnreadableException(IOException cause) {
        super("it cannot be read: " + cause.getMessage(), cause);
    }
}
