package io.quorate.runtime.platform;

import java.io.IOException;

/**
 * A write failed because the disk is full, the quota is used up, or the process cannot open another file. None of its
 * bytes are durable, and no other data was lost. The write can be retried later, in a new file.
 */
public final class DiskFullException extends IOException {

    private static final long serialVersionUID = 1L;

    public DiskFullException(String message) {
        super(message);
    }

    public DiskFullException(String message, IOException cause) {
        super(message, cause);
    }
}
