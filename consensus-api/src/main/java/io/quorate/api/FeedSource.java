package io.quorate.api;

import java.time.Duration;

/**
 * A state machine whose replica keeps its commands and timers for {@link Replica#feed}. It changes nothing in the
 * group, so replicas may differ in it. The replica asks for the limits once, when it starts. Beyond them, it drops the
 * oldest events, whether they were read or not.
 */
public interface FeedSource {
    /** How long the replica keeps an event on its disk, 3 days by default. */
    default Duration feedAgeMax() {
        return Duration.ofDays(3);
    }

    /**
     * The disk space that the feed may take at this replica, 4 GiB by default; 0 for a feed in the heap alone. The
     * feeds in one folder also leave as much space free as they take.
     */
    default long feedDiskBytesMax() {
        return 4L << 30;
    }

    /**
     * The heap for the latest events, 16 MiB by default; 0 for no feed at all. A replica whose storage is in memory has
     * only these. An event counts with its encoded command and result, and about 100 bytes more. The feeds of a process
     * share a quarter of its heap.
     */
    default long feedBytesMax() {
        return 16 << 20;
    }
}
