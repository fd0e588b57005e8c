package io.quorate.admin.status;

import io.quorate.kv.v1.LinkStatus;
import io.quorate.kv.v1.PastEvent;
import io.quorate.kv.v1.StatusReply;
import java.util.HashSet;
import java.util.Set;
import java.util.function.Consumer;

/** Records an event when the link to a peer is lost or restored. Called by one thread. */
final class LinkLog {

    private final Consumer<PastEvent.Builder> events;
    private final Set<Integer> connected = new HashSet<>();
    private final Set<Integer> lost = new HashSet<>();

    LinkLog(Consumer<PastEvent.Builder> events) {
        this.events = events;
    }

    /** Compares the links with those of the last status. */
    void compare(StatusReply status) {
        for (LinkStatus link : status.getLinksList()) {
            int node = link.getNode();
            if (link.getConnected()) {
                connected.add(node);
                if (lost.remove(node)) {
                    record(status, "link_connected", "connected to node " + node + " again");
                }
            } else if (connected.remove(node)) {
                lost.add(node);
                record(status, "link_lost", "lost the connection to node " + node);
            }
        }
    }

    private void record(StatusReply status, String kind, String detail) {
        events.accept(PastEvent.newBuilder()
                .setKind(kind)
                .setEpoch(status.getEpoch())
                .setPosition(status.getDecided())
                .setLeader(status.getLeader())
                .setDetail(detail));
    }
}
