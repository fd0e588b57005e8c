package io.quorate.server.peer;

import io.quorate.admin.v1.OwnPortList;
import io.quorate.api.Bytes;
import io.quorate.api.HostPort;
import io.quorate.api.Member;
import io.quorate.api.Membership;
import io.quorate.api.NodeId;
import io.quorate.api.PeerLink;
import io.quorate.api.Transport;
import io.quorate.api.TransportLimits;
import io.quorate.kv.ProgramId;
import io.quorate.server.peer.v1.NamespaceInfo;
import io.quorate.server.peer.v1.NodeInfo;
import io.quorate.server.thread.Scheduler;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * What the peers have reported about themselves. {@link PeerExchange} fills it, and every other part of the server
 * reads it instead of sending its own requests. Thread-safe.
 */
public final class PeerDirectory {
    private static final Logger LOG = LoggerFactory.getLogger(PeerDirectory.class);

    /** A peer's disk state and digests count as unknown once its last report is this old. */
    private static final long RECENT_NANOS = TimeUnit.SECONDS.toNanos(3);

    private static final int ADDRESS_LENGTH_MAX = 300;

    /** The latest {@link NodeInfo} from a peer, kept for the fields that change while the peer runs. */
    private record Report(NodeInfo info, long receivedNanos) {}

    private final NodeId self;
    private final Features own;
    private final long ownBoot;
    private final Transport transport;
    private final Scheduler scheduler;
    private final Map<NodeId, Features> features = new ConcurrentHashMap<>();

    /**
     * For each peer, the connection over which it reported its features, identified by the link's connection count
     * ({@link PeerLink#connects}).
     */
    private final Map<NodeId, Long> featuresConnection = new ConcurrentHashMap<>();

    private final Map<NodeId, Long> boots = new ConcurrentHashMap<>();
    private final Map<NodeId, String> builds = new ConcurrentHashMap<>();
    private final Map<NodeId, String> clientAddresses = new ConcurrentHashMap<>();
    private final Map<NodeId, Map<String, String>> frontEnds = new ConcurrentHashMap<>();
    private final Map<NodeId, Integer> carriedBytes = new ConcurrentHashMap<>();
    private final Map<NodeId, Integer> callBytes = new ConcurrentHashMap<>();
    private final Map<NodeId, Report> reports = new ConcurrentHashMap<>();
    private final List<BiConsumer<NodeId, Long>> clockListeners = new CopyOnWriteArrayList<>();

    private final List<BiConsumer<NodeId, NodeInfo>> reportListeners = new CopyOnWriteArrayList<>();

    private final AtomicLong usersRevision = new AtomicLong();
    private final Map<NodeId, NodeInfo> latest = new ConcurrentHashMap<>();

    /** The directories of this node's further namespaces, by group. */
    private final Map<Integer, PeerDirectory> followers = new ConcurrentHashMap<>();

    private volatile OwnPortList ownPorts = OwnPortList.getDefaultInstance();
    private volatile boolean isFollower;
    private volatile Runnable onNewConnection = () -> {};
    private volatile Runnable onChange = () -> {};

    public PeerDirectory(NodeId self, Features own, Transport transport, Scheduler scheduler) {
        this.self = self;
        this.own = own;
        this.ownBoot = Long.reverse(scheduler.wallMillis()) ^ scheduler.nanoTime();
        this.transport = transport;
        this.scheduler = scheduler;
        features.put(self, own);
    }

    /**
     * Makes this the directory of a further namespace, which gets its reports from that of its node. Returns the action
     * that ends this.
     */
    public Runnable follow(PeerDirectory node, int group) {
        isFollower = true;
        onNewConnection = () -> node.onNewConnection.run();
        node.followers.put(group, this);
        scheduler.after(
                0,
                () -> node.featuresConnection.forEach((peer, connection) -> node.latest(peer)
                        .ifPresent(info -> record(
                                peer,
                                connection,
                                forGroup(ofNode(info), info, group)
                                        .clearClockMillis()
                                        .build()))));
        return () -> node.followers.remove(group, this);
    }

    /** A report without the fields that belong to the namespace {@code default}. */
    private static NodeInfo ofNode(NodeInfo info) {
        return info.toBuilder()
                .clearNamespaces()
                .clearBoot()
                .clearDigests()
                .clearSharedSettings()
                .clearUsersRevision()
                .clearNeedsPerson()
                .clearDecidedAsLeader()
                .build();
    }

    private static NodeInfo.Builder forGroup(NodeInfo ofNode, NodeInfo info, int group) {
        return ofNode.toBuilder()
                .mergeFrom(info.getNamespacesOrDefault(group, NamespaceInfo.getDefaultInstance())
                        .getGroup());
    }

    /** Adds what this directory knows of its own node. */
    public void describeSelf(NodeInfo.Builder info) {
        info.setBoot(ownBoot).setClientAddress(clientAddress(self)).setOwnPorts(ownPorts);
        Optional.ofNullable(frontEnds.get(self))
                .ifPresent(own -> info.getFrontEndsBuilder().putAllAddresses(own));
    }

    /** A peer's last report, however old. */
    public Optional<NodeInfo> latest(NodeId peer) {
        return Optional.ofNullable(latest.get(peer));
    }

    /**
     * Whether all these members are running with a feature right now. A member that is down counts as lacking it, since
     * it may restart with an older build.
     */
    public boolean allSupport(ProgramId feature, List<NodeId> members) {
        List<PeerLink> links = transport.links();
        return members.stream()
                .allMatch(member -> isCurrent(member, links)
                        && features(member).filter(has -> has.has(feature)).isPresent());
    }

    private boolean isCurrent(NodeId member, List<PeerLink> links) {
        return member.equals(self)
                || links.stream()
                        .anyMatch(link -> link.peer().equals(member) && link.connected() && hasReportedOver(link));
    }

    /** A number that differs between the starts of this node. */
    public long ownBoot() {
        return ownBoot;
    }

    /** Whether a peer is connected, and has yet to report over that connection. */
    public boolean isReportPending(NodeId peer) {
        return transport.links().stream()
                .anyMatch(link -> link.peer().equals(peer) && link.connected() && !hasReportedOver(link));
    }

    private boolean hasReportedOver(PeerLink link) {
        return featuresConnection.getOrDefault(link.peer(), -1L) == link.connects();
    }

    /**
     * The boot that a peer has reported over the connection that a link has now. If it has not yet, it is asked at
     * once.
     */
    public Optional<Long> bootOver(PeerLink link) {
        if (!hasReportedOver(link)) {
            onNewConnection.run();
            return Optional.empty();
        }
        return Optional.ofNullable(boots.get(link.peer()));
    }

    /** Makes the peers ask for this node's report now, since one of its replicas has changed. */
    public void announceChange() {
        onChange.run();
    }

    void onChange(Runnable announcement) {
        onChange = announcement;
    }

    void onNewConnection(Runnable poll) {
        onNewConnection = poll;
    }

    /** The features that a node reported last; empty if it has not since it last connected. */
    public Optional<Features> features(NodeId node) {
        return Optional.ofNullable(features.get(node));
    }

    /** The features of all nodes that have reported theirs, this one included. */
    public Collection<Features> allFeatures() {
        return Collections.unmodifiableCollection(features.values());
    }

    public Features ownFeatures() {
        return own;
    }

    /** Records the features of a node that is about to join, and has no connection yet. */
    public void introduce(NodeId newcomer, Features reported) {
        features.put(newcomer, reported);
    }

    /** A member that, by its last report, cannot receive a payload of this size. */
    public Optional<NodeId> unableToReceive(int payloadBytes, Membership members) {
        return members.members().stream()
                .map(Member::id)
                .filter(id -> carriedBytes.getOrDefault(id, payloadBytes) < payloadBytes)
                .findFirst();
    }

    /** The memory that a peer has for one call of a program, by its last report; else no limit. */
    public int callBytesMax(NodeId peer) {
        return callBytes.getOrDefault(peer, Integer.MAX_VALUE);
    }

    /** The highest revision of the stored users that a peer has reported. */
    public long usersRevision() {
        return usersRevision.get();
    }

    /** Whether a node is this one, or a peer that is connected. */
    public boolean isConnected(NodeId node) {
        return node.equals(self)
                || transport.links().stream().anyMatch(link -> link.peer().equals(node) && link.connected());
    }

    /** Whether at least one peer is connected. */
    public boolean isAnyConnected() {
        return transport.links().stream().anyMatch(PeerLink::connected);
    }

    /** The address at which a member serves clients over the main protocol; empty if unknown. */
    public String clientAddress(Member member) {
        return member.clientAddress().isEmpty() ? clientAddress(member.id()) : member.clientAddress();
    }

    /**
     * The address at which a node serves an additional client protocol, as it has last announced it; empty if it does
     * not serve the protocol.
     *
     * @param fallback the address for a node that has announced none yet
     */
    public String frontEndAddress(NodeId node, String protocol, String fallback) {
        Map<String, String> announced = frontEnds.get(node);
        if (announced != null && !announced.containsKey(protocol)) {
            return "";
        }
        String address = announced == null ? "" : announced.getOrDefault(protocol, "");
        return address.isEmpty() ? fallback : address;
    }

    /** Records this node's addresses for additional client protocols, once their ports are open. */
    public void setOwnFrontEnds(Map<String, String> addresses) {
        frontEnds.put(self, Map.copyOf(addresses));
    }

    /**
     * The own ports of namespaces at a node. A peer that is not connected has none, since others may have taken them.
     */
    public OwnPortList ownPorts(NodeId node) {
        if (node.equals(self)) {
            return ownPorts;
        }
        return latest(node)
                .filter(info -> isConnected(node))
                .map(NodeInfo::getOwnPorts)
                .orElse(OwnPortList.getDefaultInstance());
    }

    /** Records the own ports of namespaces at this node, and tells the peers of a change. */
    public void setOwnPorts(OwnPortList ports) {
        if (!ports.equals(ownPorts)) {
            ownPorts = ports;
            announceChange();
        }
    }

    String clientAddress(NodeId node) {
        return clientAddresses.getOrDefault(node, "");
    }

    /** Records the address at which this node serves clients, once its port is open. */
    public void setOwnClientAddress(String address) {
        clientAddresses.put(self, address);
    }

    /** Whether a peer's disk is full; empty without a recent report. */
    public Optional<Boolean> isDiskFull(NodeId peer) {
        return recent(peer).filter(NodeInfo::hasDiskFull).map(NodeInfo::getDiskFull);
    }

    /** Whether a peer has recently reported that it has no space even for deletions. */
    public boolean isDiskExhausted(NodeId peer) {
        return recent(peer).filter(NodeInfo::getDiskExhausted).isPresent();
    }

    /** Whether a peer has recently reported that writes could fill its disk within seconds. */
    public boolean isDiskTight(NodeId peer) {
        return recent(peer).filter(NodeInfo::getDiskTight).isPresent();
    }

    /** Whether a peer has recently reported a problem that needs an operator's attention. */
    public boolean needsPerson(NodeId peer) {
        return recent(peer).filter(NodeInfo::getNeedsPerson).isPresent();
    }

    /** A peer's values of the settings that must be equal; none without a recent report. */
    public Map<String, String> sharedSettings(NodeId peer) {
        return recent(peer).map(NodeInfo::getSharedSettingsMap).orElse(Map.of());
    }

    /** A peer's digest at a position; empty unless a recent report has it. */
    public Optional<Bytes> digest(NodeId peer, long position) {
        return recent(peer)
                .map(info -> info.getDigestsMap().get(position))
                .map(digest -> Bytes.wrap(digest.toByteArray()));
    }

    /** A peer's last report; empty if it is more than a few seconds old. */
    public Optional<NodeInfo> recent(NodeId peer) {
        return Optional.ofNullable(reports.get(peer))
                .filter(report -> scheduler.nanoTime() - report.receivedNanos() < RECENT_NANOS)
                .map(Report::info);
    }

    /**
     * Adds a callback that receives each clock reading that a peer reports, with that peer's ID. The callback runs on
     * the scheduler.
     */
    public void onClock(BiConsumer<NodeId, Long> listener) {
        clockListeners.add(listener);
    }

    /** Adds a callback that receives each report of a peer, on the scheduler. */
    public void onReport(BiConsumer<NodeId, NodeInfo> listener) {
        reportListeners.add(listener);
    }

    /**
     * Records the fields that a peer has reported in {@code info}. Fields that it lacks keep their earlier values.
     *
     * @param connection the {@link PeerLink#connects} of the connection that carried the request
     * @throws io.quorate.kv.KvException if a feature is invalid; nothing is recorded then
     */
    void record(NodeId peer, long connection, NodeInfo info) {
        if (info.hasFeatures()) {
            features.put(peer, Features.of(info.getFeatures()));
            boots.compute(peer, (same, former) -> info.hasBoot() ? info.getBoot() : null);
            featuresConnection.put(peer, connection);
            carriedBytes.put(peer, Math.max(info.getCarriedBytesMax(), TransportLimits.DEFAULT.payloadBytesMax()));
        }
        usersRevision.accumulateAndGet(info.getUsersRevision(), Math::max);
        if (info.getCallBytesMax() > 0) {
            callBytes.put(peer, info.getCallBytesMax());
        }
        if (isAddress(info.getClientAddress())) {
            clientAddresses.put(peer, info.getClientAddress());
        }
        if (info.hasFrontEnds()) {
            Map<String, String> announced = new HashMap<>(info.getFrontEnds().getAddressesMap());
            announced.replaceAll((protocol, address) -> isAddress(address) ? address : "");
            frontEnds.put(peer, announced);
        }
        if (info.hasDiskFull() || info.getDigestsCount() + info.getSharedSettingsCount() > 0) {
            reports.put(peer, new Report(info, scheduler.nanoTime()));
        }
        if (info.hasClockMillis()) {
            clockListeners.forEach(listener -> listener.accept(peer, info.getClockMillis()));
        }
        reportListeners.forEach(listener -> listener.accept(peer, info));
        if (isFollower) {
            return;
        }
        latest.put(peer, info);
        if (!followers.isEmpty()) {
            NodeInfo ofNode = ofNode(info);
            followers.forEach((group, follower) -> follower.record(
                    peer, connection, forGroup(ofNode, info, group).build()));
        }
        if (!info.getBuild().isEmpty() && !info.getBuild().equals(builds.put(peer, info.getBuild()))) {
            LOG.info("node {} sees that node {} runs version {}", self, peer, info.getBuild());
        }
    }

    private static boolean isAddress(String text) {
        return text.length() <= ADDRESS_LENGTH_MAX && HostPort.problem(text).isEmpty();
    }

    /** Forgets the features of a peer that may have restarted with another build. */
    void forgetFeatures(NodeId peer) {
        featuresConnection.remove(peer);
        features.remove(peer);
        followers.values().forEach(follower -> follower.forgetFeatures(peer));
    }
}
