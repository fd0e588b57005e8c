package io.quorate.runtime.storage;

import java.io.IOException;

/**
 * What a {@link Disk} throws when it {@linkplain io.quorate.runtime.platform.DiskFullException is
 * full}.
 */
public final class DiskFullException extends io.quorate.runtime.platform.DiskFullException {

    private static final long serialVersionUID = 1L;

    public DiskFullException(String message) {
        super(message, null);
    }

    DiskFullException(String message, IOException cause) {
        super(message, cause);
    }
}
