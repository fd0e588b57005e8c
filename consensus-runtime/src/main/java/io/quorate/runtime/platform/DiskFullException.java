package io.quorate.runtime.platform;

import java.io.IOException;
import org.jspecify.annotations.Nullable;

/**
 * A write failed because the disk is full, the quota is used up, or the process cannot open another
 * file. None of its bytes are durable, and no other data was lost. The write can be retried later,
 * in a new file.
 */
public abstract class DiskFullException extends IOException {

    private static final long serialVersionUID = 1L;

    protected DiskFullException(String message, @Nullable IOException cause) {
        super(message, cause);
    }
}
