package io.quorate.runtime.node;

import io.quorate.api.ClusterId;
import io.quorate.api.ConsensusError;
import io.quorate.api.Member;
import io.quorate.api.NodeId;
import io.quorate.api.PeerLink;
import io.quorate.api.Transport;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The peers of a node: those of its configuration, and the members of all its open groups. The transport connects to
 * exactly these. Thread-safe.
 */
final class PeerNodes {
    private final ClusterId cluster;
    private final NodeId self;
    private final Transport transport;
    private final LongSupplier nanoTime;
    private final Map<NodeId, PeerNode> peers = new ConcurrentHashMap<>();

    /**
     * For each node, its addresses, oldest first. Each address has a reference count: how many member lists contain it.
     * The lists come from the configuration, the open groups, and pending {@link MemberRequests} and snapshot repairs.
     * Guarded by this.
     */
    private final Map<NodeId, LinkedHashMap<String, Integer>> addresses = new TreeMap<>();

    /** The members that the transport was last given. Guarded by this. */
    private List<Member> connected = List.of();

    private final AtomicLong ticks = new AtomicLong();
    private volatile List<PeerLink> recentLinks = List.of();

    PeerNodes(ClusterId cluster, NodeId self, List<Member> configured, Transport transport, LongSupplier nanoTime) {
        this.cluster = cluster;
        this.self = self;
        this.transport = transport;
        this.nanoTime = nanoTime;
        replaceMembers(List.of(), configured);
    }

    NodeId self() {
        return self;
    }

    /** Counts a tick of the node's loop. */
    void onTick() {
        ticks.incrementAndGet();
        List<PeerLink> links = transport.links();
        for (PeerLink link : links) {
            PeerNode peer = peers.get(link.peer());
            if (peer != null) {
                peer.length().onStatus(link, nanoTime.getAsLong());
            }
        }
        recentLinks = links;
    }

    /** The transport's links at the last tick. */
    List<PeerLink> recentLinks() {
        return recentLinks;
    }

    /** The round trip of one of those links, without the queue that the groups put before it. */
    long lengthNanos(PeerLink link) {
        PeerNode peer = peers.get(link.peer());
        return peer == null ? link.roundTripNanos() : peer.length().nanos();
    }

    /** The ticks since the start: a clock that stops while this node is paused. */
    long ticks() {
        return ticks.get();
    }

    /** Refuses members that this node knows at other addresses. */
    void requireKnownAddresses(List<Member> members) {
        for (Member member : members) {
            Optional<String> known = addressOf(member.id()).filter(address -> !address.equals(member.address()));
            if (known.isPresent()) {
                throw new ConsensusError.Invalid("node %s is at %s, not at %s; an ID names the same node in all groups"
                                .formatted(member.id(), known.get(), member.address()))
                        .asException();
            }
        }
    }

    /**
     * Replaces one of the member lists whose union forms the peers. If the lists disagree about a node's address, the
     * oldest address that is still in any list is used.
     */
    synchronized void replaceMembers(List<Member> before, List<Member> after) {
        boolean hasChanged = false;
        for (Member member : after) {
            hasChanged |= count(member, 1);
        }
        for (Member member : before) {
            hasChanged |= count(member, -1);
        }
        if (hasChanged) {
            connect();
        }
    }

    private void connect() {
        List<Member> all = new ArrayList<>();
        addresses.forEach((id, counts) ->
                all.add(Member.voter(id, counts.keySet().iterator().next())));
        // A lost node whose address this one has taken stays in the lists of old members.
        String own = addressOf(self).orElse("");
        all.removeIf(node -> node.address().equals(own) && !node.id().equals(self));
        if (!all.equals(connected)) {
            connected = all;
            peers.keySet().retainAll(addresses.keySet());
            all.stream()
                    .map(Member::id)
                    .filter(id -> !id.equals(self))
                    .forEach(id -> peers.computeIfAbsent(id, this::newPeer));
            transport.updatePeers(all);
        }
    }

    private PeerNode newPeer(NodeId id) {
        return new PeerNode(id, nanoTime.getAsLong(), new PeerOutbox(cluster, self, id, transport));
    }

    /**
     * Adds {@code change} to the reference count of a member's address. Returns whether the address was thereby added
     * or removed.
     */
    private boolean count(Member member, int change) {
        Map<String, Integer> counts = addresses.computeIfAbsent(member.id(), id -> new LinkedHashMap<>());
        int lists = counts.merge(member.address(), change, Integer::sum);
        if (lists == 0) {
            counts.remove(member.address());
        }
        if (counts.isEmpty()) {
            addresses.remove(member.id());
        }
        return lists == 0 || lists == change;
    }

    /** The address at which the transport reaches a node, if any member list contains the node. */
    synchronized Optional<String> addressOf(NodeId node) {
        return Optional.ofNullable(addresses.get(node))
                .map(counts -> counts.keySet().iterator().next());
    }

    @Nullable
    PeerNode get(NodeId node) {
        return peers.get(node);
    }

    /** All peers, in the order of their IDs. */
    List<PeerNode> all() {
        return peers.values().stream()
                .sorted(Comparator.comparing(PeerNode::id))
                .toList();
    }

    /** Whether the given node is this node, or a peer in contact with it. */
    boolean isAlive(NodeId node) {
        PeerNode peer = peers.get(node);
        return peer == null ? node.equals(self) : peer.isAlive();
    }

    /** See {@link PeerNode#isUpWithoutRollcalls}. */
    boolean isUpWithoutRollcalls(NodeId node) {
        PeerNode peer = peers.get(node);
        return peer != null && peer.isUpWithoutRollcalls();
    }

    /** Whether a peer has lately named the group among its {@link PendingRestores}. */
    boolean isRestoring(NodeId node, int group) {
        PeerNode peer = peers.get(node);
        return peer != null && peer.isRestoring(group);
    }

    /** Whether a peer has acknowledged this node's boot. */
    boolean knowsThisBoot(NodeId node) {
        PeerNode peer = peers.get(node);
        return peer != null && peer.knowsThisBoot();
    }

    /**
     * Whether this node should start a group's election. The group's number selects one of the voters; if that voter is
     * down, it selects one of those that are up.
     */
    boolean isPreferred(int group, List<NodeId> voters) {
        NodeId usual = voters.get(group % voters.size());
        if (isAlive(usual)) {
            return usual.equals(self);
        }
        List<NodeId> alive = voters.stream().filter(this::isAlive).toList();
        return !alive.isEmpty()
                && alive.get(group / voters.size() % alive.size()).equals(self);
    }
}
