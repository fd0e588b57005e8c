package io.quorate.server.status;

import io.micronaut.core.annotation.Order;
import io.micronaut.core.order.Ordered;
import io.quorate.api.EngineStatus;
import io.quorate.api.Member;
import io.quorate.api.NodeId;
import io.quorate.api.PeerLink;
import io.quorate.api.Transport;
import io.quorate.kv.v1.ClusterHealthReply;
import io.quorate.kv.v1.LinkStatus;
import io.quorate.kv.v1.MemberStatus;
import io.quorate.kv.v1.StatusReply;
import io.quorate.runtime.generation.ChangeStep;
import io.quorate.runtime.generation.Generation;
import io.quorate.runtime.generation.SwitchableEngine;
import io.quorate.server.config.NodeConfig;
import io.quorate.server.lifecycle.Replicated;
import io.quorate.server.peer.PeerDirectory;
import jakarta.inject.Singleton;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;

/** Reports the engine, the members and the links of a node in a cluster. */
@Singleton
@Replicated
@Order(Ordered.HIGHEST_PRECEDENCE)
final class MemberReport implements EngineReport {
    private final NodeConfig config;
    private final SwitchableEngine engine;
    private final Transport transport;
    private final PeerDirectory peers;
    private final OwnHealth health;

    MemberReport(
            NodeConfig config,
            SwitchableEngine engine,
            Transport transport,
            PeerDirectory peers,
            OwnHealth health) {
        this.config = config;
        this.engine = engine;
        this.transport = transport;
        this.peers = peers;
        this.health = health;
    }

    @Override
    public void addTo(StatusReply.Builder reply) {
        EngineStatus status = engine.status();
        List<PeerLink> links = transport.links();
        addGeneration(reply);
        reply.mergeFrom(progress(status, links))
                .setTransport(config.transport())
                .setStorage(config.storage())
                .setHealth(status.health().name().toLowerCase(Locale.ROOT))
                .setRole(status.role())
                .setSnapshotPosition(status.snapshotPosition())
                .setQuorum(engine.quorum())
                .setDownAfterMillis(ClusterHealth.downAfter(engine.settings()).toMillis())
                .putAllCounters(engine.counters())
                .setExplanation(engine.explain());
        if (status.leader().isEmpty() && status.health() == EngineStatus.Health.RUNNING) {
            explainLinks(reply, status, links);
        }
        MissingVoters.of(engine.quorum(), status, links)
                .ifPresent(missing -> StatusPart.explain(reply, missing + MissingVoters.ADVICE));
    }

    private void addGeneration(StatusReply.Builder reply) {
        Generation generation = engine.generation().orElseThrow();
        ChangeStep step = engine.step();
        reply.setEngine(generation.engine())
                .setGeneration(generation.number())
                .setEpochOffset(generation.epochs())
                .setFirstEngine(generation.origin())
                .setConfiguredEngine(config.engine())
                .setEngineChange(
                        step == ChangeStep.NONE ? "" : step.name().toLowerCase(Locale.ROOT));
    }

    private static void explainLinks(
            StatusReply.Builder reply, EngineStatus status, List<PeerLink> links) {
        for (PeerLink link : links) {
            link.problem()
                    .filter(problem -> status.membership().contains(link.peer()))
                    .ifPresent(
                            problem ->
                                    StatusPart.explain(
                                            reply,
                                            "no connection to node "
                                                    + link.peer()
                                                    + ": "
                                                    + problem));
        }
    }

    @Override
    public StatusReply progress() {
        return progress(engine.status(), transport.links());
    }

    private StatusReply progress(EngineStatus status, List<PeerLink> links) {
        StatusReply.Builder reply = positions(status);
        status.membership().members().forEach(member -> reply.addMembers(member(member, status)));
        links.forEach(link -> reply.addLinks(link(link)));
        return reply.build();
    }

    static StatusReply.Builder positions(EngineStatus status) {
        return StatusReply.newBuilder()
                .setLeading(status.leading())
                .setLeader(status.leader().map(NodeId::value).orElse(0))
                .setEpoch(status.epoch())
                .setDecided(status.decided())
                .setApplied(status.applied());
    }

    @Override
    public ClusterHealthReply clusterHealth(Function<Member, String> clientAddress) {
        ClusterHealthReply reply =
                ClusterHealth.replicated(
                        engine.status(),
                        engine.quorum(),
                        ClusterHealth.downAfter(engine.settings()),
                        clientAddress);
        return ClusterHealth.considering(
                reply,
                node ->
                        node.equals(config.self())
                                ? health.needsPerson()
                                : peers.needsPerson(node));
    }

    @Override
    public Optional<String> missingVoters() {
        return MissingVoters.of(engine.quorum(), engine.status(), transport.links());
    }

    private MemberStatus member(Member member, EngineStatus status) {
        MemberStatus.Builder reply =
                MemberStatus.newBuilder()
                        .setNode(member.id().value())
                        .setAddress(member.address())
                        .setClientAddress(peers.clientAddress(member))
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
        LinkStatus.Builder reply =
                LinkStatus.newBuilder()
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
