package io.quorate.runtime.session;

import java.io.IOException;
import java.io.InputStream;
import java.util.OptionalLong;

/**
 * Internal: reads the time in the snapshot of an application's group, without its state machine.
 *
 * @hidden
 */
public final class SnapshotTime {
    private SnapshotTime() {}

    /**
     * The group's time, in milliseconds since 1970. Empty if the group has none, or its state machine stores that time
     * itself. Reads only the beginning of the stream.
     */
    public static OptionalLong of(InputStream snapshot) throws IOException {
        long millis = SessionRows.timeOf(SnapshotWithRows.open(snapshot).rows());
        return millis > 0 ? OptionalLong.of(millis) : OptionalLong.empty();
    }
}
