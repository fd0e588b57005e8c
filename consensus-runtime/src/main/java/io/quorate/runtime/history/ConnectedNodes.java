package io.quorate.runtime.history;

import io.quorate.api.Member;
import io.quorate.api.Membership;
import io.quorate.api.NodeId;
import io.quorate.api.Transport;
import java.util.ArrayList;
import java.util.List;

/**
 * The nodes that the transport connects to: the peers that the node's engines want, and the guests
 * that the {@link HistoryHandshake} answers. Thread-safe.
 */
final class ConnectedNodes {

    private final NodeId self;
    private final MemberList list;
    private final Transport transport;
    private List<Member> wanted;
    private Membership current;
    private List<Member> guests = List.of();

    /** What the transport was last given. */
    private List<Member> connected = List.of();

    private boolean isChanged = true;
    private volatile List<NodeId> peers;

    ConnectedNodes(NodeId self, MemberList list, Transport transport) {
        this.self = self;
        this.list = list;
        this.transport = transport;
        this.wanted = list.listed().members();
        this.current = list.initial();
        this.peers = idsOfOthers(wanted);
    }

    /** The nodes that are connected for the engines. */
    List<NodeId> peers() {
        return peers;
    }

    synchronized void want(List<Member> members) {
        wanted = members;
        isChanged = true;
        connect();
    }

    synchronized void update(Membership members, List<Member> callers) {
        if (!members.equals(current) || !callers.equals(guests)) {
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
        List<Member> all = new ArrayList<>(list.peers(wanted, current));
        peers = idsOfOthers(all);
        guests.stream().filter(guest -> !peers.contains(guest.id())).forEach(all::add);
        if (!all.equals(connected)) {
            connected = all;
            transport.updatePeers(all);
        }
    }

    private List<NodeId> idsOfOthers(List<Member> members) {
        return members.stream().map(Member::id).filter(id -> !id.equals(self)).toList();
    }
}
