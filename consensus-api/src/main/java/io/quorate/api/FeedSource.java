package io.quorate.api;

/**
 * A state machine whose replica keeps its latest commands and timers for {@link Replica#feed}. It changes nothing in
 * the group, so replicas may differ in it.
 */
public interface FeedSource {
    /**
     * The heap that the feed may take at this replica, 16 MiB by default; 0 for no feed. An event counts with its
     * encoded command and result, and about 100 bytes more. The oldest events make room for new ones, whether they were
     * read or not. The replica asks once, when it starts. If the feeds of a process fill a quarter of its heap, the
     * largest lose their oldest events.
     */
    default long feedBytesMax() {
        return 16 << 20;
    }
}
