package io.quorate.runtime.history;

import io.quorate.api.Member;
import io.quorate.api.Membership;
import io.quorate.api.NodeId;
import io.quorate.api.Transport;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * The nodes that the transport connects to: the peers that the node's engines want, and the guests that the
 * {@link HistoryHandshake} answers. Thread-safe.
 *
 * <p>Engines want former members and listed nodes too, in case this node lags. Once the members have changed, these are
 * called only while it is cut off: a leader that it does not know calls it, and becomes a guest.
 */
final class ConnectedNodes {

    /** How long a node hears no majority of its voters before it counts as cut off. */
    private static final long CUT_OFF_NANOS = TimeUnit.SECONDS.toNanos(5);

    private final NodeId self;
    private final MemberList list;
    private final Transport transport;
    private List<Member> wanted;
    private Membership current;
    private List<Member> guests = List.of();

    /** What the transport was last given. */
    private List<Member> connected = List.of();

    private boolean isChanged = true;
    private boolean isCutOff;
    private long majorityNanos;
    private volatile List<NodeId> peers;
    private volatile List<NodeId> shown;

    ConnectedNodes(NodeId self, MemberList list, Transport transport) {
        this.self = self;
        this.list = list;
        this.transport = transport;
        this.wanted = list.listed().members();
        this.current = list.initial();
        this.peers = idsOfOthers(wanted);
        this.shown = peers;
    }

    /** The nodes that are connected for the engines. */
    List<NodeId> peers() {
        return peers;
    }

    /** The peers whose links are reported: without those that are called only as a last resort. */
    List<NodeId> shown() {
        return shown;
    }

    /** Call it before the transport is started. */
    synchronized void start(Membership members, long now) {
        update(members, List.of(), true, now);
    }

    synchronized void want(List<Member> members) {
        wanted = members;
        isChanged = true;
        connect();
    }

    synchronized void update(Membership members, List<Member> callers, boolean hearsMajority, long now) {
        majorityNanos = hearsMajority ? now : majorityNanos;
        boolean wasCutOff = isCutOff;
        isCutOff = now - majorityNanos >= CUT_OFF_NANOS;
        if (!members.equals(current) || !callers.equals(guests) || isCutOff != wasCutOff) {
            current = members;
            guests = callers;
            connect();
        }
    }

    /** Whether the engines have named their peers since the last call. */
    synchronized boolean takeChanged() {
        boolean wasChanged = isChanged;
        isChanged = false;
        return wasChanged;
    }

    private void connect() {
        List<Member> known = list.peers(wanted, current);
        List<Member> members = known.stream()
                .filter(node -> current.version() == 0 || current.contains(node.id()))
                .toList();
        List<Member> all = new ArrayList<>(isCutOff ? known : members);
        shown = idsOfOthers(members);
        peers = idsOfOthers(all);
        guests.stream().filter(guest -> !peers.contains(guest.id())).forEach(guest -> all.add(asKnown(guest, known)));
        if (!all.equals(connected)) {
            connected = all;
            transport.updatePeers(all);
        }
    }

    /** A guest's own address may not be the one at which this node reaches it. */
    private static Member asKnown(Member guest, List<Member> known) {
        return known.stream()
                .filter(node -> node.id().equals(guest.id()))
                .findFirst()
                .orElse(guest);
    }

    private List<NodeId> idsOfOthers(List<Member> members) {
        return members.stream().map(Member::id).filter(id -> !id.equals(self)).toList();
    }
}
