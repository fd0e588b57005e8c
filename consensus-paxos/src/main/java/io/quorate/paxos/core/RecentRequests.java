package io.quorate.paxos.core;

import io.quorate.api.NodeId;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.Map;
import java.util.TreeMap;

/**
 * Where the latest requests of each peer for missed slots began. A peer has several open, and asks again for what a
 * reply has left out, so one request does not show that it has all earlier slots.
 */
final class RecentRequests {

    /** A peer has requested a hole again before it has opened its window twice. */
    private static final int KEPT = 2 * LearnWindow.REQUESTS_MAX;

    private final Map<NodeId, Deque<Long>> firsts = new TreeMap<>();

    /** Records a request, and returns the first slot that the peer may still need. */
    long add(NodeId peer, long first) {
        Deque<Long> recent = firsts.computeIfAbsent(peer, id -> new ArrayDeque<>());
        recent.addLast(first);
        if (recent.size() > KEPT) {
            recent.removeFirst();
        }
        return Collections.min(recent);
    }

    void clear() {
        firsts.clear();
    }
}
