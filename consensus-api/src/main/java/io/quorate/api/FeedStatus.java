package io.quorate.api;

import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * How far back the feed of one replica reaches, and who reads it.
 *
 * @param oldest the {@linkplain Position#index index} after which the replica holds every event
 * @param age of the oldest of those events on the disk; empty if none is there
 * @param diskBytes the size of the feed's files
 * @param isFetching whether the replica is getting events that it lacks from its peers
 * @param failures how often the feed's disk has failed, or was found damaged, since the replica started
 * @param problem why new events do not reach the disk at present
 * @param readers those that lag most first
 */
public record FeedStatus(
        long oldest,
        Optional<Duration> age,
        long diskBytes,
        boolean isFetching,
        long failures,
        Optional<String> problem,
        List<Reader> readers) {

    /**
     * A connected reader.
     *
     * @param name {@code local}, or the user and the address of a remote one
     * @param lag the positions that the replica has applied, and not yet handed to the reader
     */
    public record Reader(String name, long lag) {}

    public FeedStatus {
        readers = List.copyOf(readers);
    }
}
