package io.quorate.server.trial;

import io.quorate.api.StateSnapshot;
import java.io.IOException;
import java.io.OutputStream;

/**
 * The snapshot of a state machine that cannot take one. Writing it fails.
 *
 * @param reason the message of that failure
 */
public record UnavailableSnapshot(long position, String reason) implements StateSnapshot {
    @Override
    public void writeTo(OutputStream out) throws IOException {
        throw new IOException(reason);
    }

    @Override
    public void close() {}
}
