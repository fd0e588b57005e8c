package io.quorate.admin.status;

import io.quorate.api.ConsensusEngine;
import io.quorate.api.EngineStatus;
import io.quorate.api.Member;
import io.quorate.api.NodeId;
import io.quorate.api.PeerLink;
import io.quorate.kv.v1.ClusterHealthReply;
import io.quorate.kv.v1.LinkStatus;
import io.quorate.kv.v1.MemberStatus;
import io.quorate.kv.v1.StatusReply;
import io.quorate.runtime.generation.ChangeStep;
import io.quorate.runtime.generation.Generation;
import io.quorate.runtime.generation.Generations;
import io.quorate.runtime.group.Group;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** Reports the engine, the members and the links of a group's member. Thread-safe. */
public final class MemberReport {
    private final ConsensusEngine engine;
    private final Group group;
    private final Supplier<List<PeerLink>> peerLinks;
    private final Function<Member, String> clientAddress;
    private final boolean sleeps;

    /**
     * Creates the report of one replica.
     *
     * @param clientAddress the address at which a member serves clients; empty if there is none
     */
    public MemberReport(Group group, Supplier<List<PeerLink>> peerLinks, Function<Member, String> clientAddress) {
        this(group, peerLinks, clientAddress, false);
    }

    /** @param sleeps whether the replica sleeps while it is idle, as on a node with many groups */
    MemberReport(
            Group group, Supplier<List<PeerLink>> peerLinks, Function<Member, String> clientAddress, boolean sleeps) {
        this.sleeps = sleeps;
        this.engine = group.engine();
        this.group = group;
        this.peerLinks = peerLinks;
        this.clientAddress = clientAddress;
    }

    /**
     * The engine's status. A sleeping engine's clock stands still, so it would show a lost peer as heard just now. The
     * time since the link was lost corrects that.
     */
    private EngineStatus status() {
        EngineStatus own = engine.status();
        if (!sleeps) {
            return own;
        }
        List<PeerLink> links = peerLinks.get();
        return new EngineStatus(
                own.node(),
                own.engine(),
                own.health(),
                own.role(),
                own.leading(),
                own.leader(),
                own.epoch(),
                own.decided(),
                own.applied(),
                own.snapshotPosition(),
                own.membership(),
                own.peers().stream().map(peer -> withSilence(peer, links)).toList(),
                own.failure());
    }

    private static EngineStatus.Peer withSilence(EngineStatus.Peer peer, List<PeerLink> links) {
        long silence = links.stream()
                .filter(link -> link.peer().equals(peer.id()) && peer.sinceContactMillis() >= 0)
                .mapToLong(PeerLink::lostMillis)
                .reduce(peer.sinceContactMillis(), Math::max);
        return new EngineStatus.Peer(peer.id(), peer.matched(), silence);
    }

    /** Adds the engine's fields, and begins the explanation. */
    public void addTo(StatusReply.Builder reply) {
        EngineStatus status = status();
        List<PeerLink> links = peerLinks.get();
        reply.setEngine(status.engine());
        Generations generations = group.generations();
        generations.generation().ifPresent(known -> addGeneration(reply, known, generations.step()));
        reply.mergeFrom(progress(status, links))
                .setHealth(status.health().name().toLowerCase(Locale.ROOT))
                .setRole(status.role())
                .setSnapshotPosition(status.snapshotPosition())
                .setQuorum(engine.quorum())
                .setTransportTls(group.context().transport().tls().isOn())
                .setDownAfterMillis(
                        ClusterHealth.downAfter(group.engineSettings()).toMillis())
                .putAllCounters(engine.counters())
                .setExplanation(engine.explain());
        if (status.leader().isEmpty() && status.health() == EngineStatus.Health.RUNNING) {
            explainLinks(reply, status, links);
        }
        MissingVoters.of(engine.quorum(), status, links)
                .ifPresent(missing -> StatusNotes.explain(reply, missing + MissingVoters.ADVICE));
    }

    private static void addGeneration(StatusReply.Builder reply, Generation generation, ChangeStep step) {
        reply.setEngine(generation.engine())
                .setGeneration(generation.number())
                .setEpochOffset(generation.epochs())
                .setFirstEngine(generation.origin())
                .setEngineChange(step == ChangeStep.NONE ? "" : step.name().toLowerCase(Locale.ROOT));
    }

    private static void explainLinks(StatusReply.Builder reply, EngineStatus status, List<PeerLink> links) {
        for (PeerLink link : links) {
            link.problem()
                    .filter(problem -> status.membership().contains(link.peer()))
                    .ifPresent(problem ->
                            StatusNotes.explain(reply, "no connection to node " + link.peer() + ": " + problem));
        }
    }

    /**
     * A partial status, with only the log positions, the leader, the epoch, the members and the links to peers. It is
     * cheap enough to be sampled every second.
     */
    public StatusReply progress() {
        return progress(status(), peerLinks.get());
    }

    private StatusReply progress(EngineStatus status, List<PeerLink> links) {
        StatusReply.Builder reply = positions(status);
        status.membership().members().forEach(member -> reply.addMembers(member(member, status)));
        links.forEach(link -> reply.addLinks(link(link)));
        return reply.build();
    }

    /** A status with only the log positions, the leader and the epoch. */
    public static StatusReply.Builder positions(EngineStatus status) {
        return StatusReply.newBuilder()
                .setLeading(status.leading())
                .setLeader(status.leader().map(NodeId::value).orElse(0))
                .setEpoch(status.epoch())
                .setDecided(status.decided())
                .setApplied(status.applied());
    }

    /**
     * The health of the whole group.
     *
     * @param address the address at which a member serves the caller's protocol
     * @param needsPerson whether a member is known to have a concern
     * @throws io.quorate.api.ConsensusException with {@code NotLeader} if this node does not lead
     */
    public ClusterHealthReply clusterHealth(Function<Member, String> address, Predicate<NodeId> needsPerson) {
        return ClusterHealth.considering(
                ClusterHealth.replicated(
                        status(), engine.quorum(), ClusterHealth.downAfter(group.engineSettings()), address),
                needsPerson);
    }

    /** The reason why there is no leader, if too few voters are up. */
    public Optional<String> missingVoters() {
        return MissingVoters.of(engine.quorum(), status(), peerLinks.get());
    }

    private MemberStatus member(Member member, EngineStatus status) {
        MemberStatus.Builder reply = MemberStatus.newBuilder()
                .setNode(member.id().value())
                .setAddress(member.address())
                .setClientAddress(clientAddress.apply(member))
                .setVotes(member.isVoter());
        for (EngineStatus.Peer peer : status.peers()) {
            if (peer.id().equals(member.id()) && peer.matched() >= 0) {
                reply.setMatched(peer.matched());
            }
            if (peer.id().equals(member.id()) && peer.sinceContactMillis() >= 0) {
                reply.setSinceContactMillis(peer.sinceContactMillis());
            }
        }
        return reply.build();
    }

    private static LinkStatus link(PeerLink link) {
        LinkStatus.Builder reply = LinkStatus.newBuilder()
                .setNode(link.peer().value())
                .setAddress(link.address())
                .setConnected(link.connected())
                .setProblem(link.problem().orElse(""))
                .setSent(link.sent())
                .setSentBytes(link.sentBytes())
                .setBatches(link.batches())
                .setEncodedBytes(link.encodedBytes())
                .setWireBytes(link.wireBytes())
                .setReceived(link.received())
                .setReceivedBytes(link.receivedBytes())
                .setDropped(link.dropped())
                .setQueued(link.queued())
                .setConnects(link.connects())
                .setRoundTripNanos(link.roundTripNanos());
        if (link.lostMillis() >= 0) {
            reply.setLostMillis(link.lostMillis());
        }
        return reply.build();
    }
}
