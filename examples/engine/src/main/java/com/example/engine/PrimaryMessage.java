package com.example.engine;

import io.quorate.api.Bytes;
import java.util.List;

/** The messages between the primary and its backups. */
sealed interface PrimaryMessage {

    /**
     * Commands from the primary; a heartbeat if there are none.
     *
     * @param first the position of the first command
     * @param commands consecutive commands
     * @param decided the newest decided position
     */
    record Commands(long first, List<Bytes> commands, long decided) implements PrimaryMessage {}

    /** A backup has all commands up to {@code position} on its disk. */
    record Stored(long position) implements PrimaryMessage {}
}
