package io.quorate.server.node;

import io.quorate.api.EngineStatus;
import io.quorate.api.EngineStatus.Health;
import io.quorate.api.Member;
import io.quorate.api.NodeId;
import io.quorate.api.PeerLink;
import io.quorate.kv.v1.LinkStatus;
import io.quorate.kv.v1.MemberStatus;
import io.quorate.kv.v1.StatusReply;
import io.quorate.runtime.generation.ChangeStep;
import io.quorate.runtime.generation.Generation;
import io.quorate.runtime.generation.SwitchableEngine;
import io.quorate.server.config.NodeConfig;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;

/** The status that a node reports. */
final class NodeStatus {

    private final NodeConfig config;
    private final Function<Member, String> clientAddress;

    /**
     * Creates the status for the clients of one protocol.
     *
     * @param clientAddress the address at which a member serves them; empty if it is not known
     */
    NodeStatus(NodeConfig config, Function<Member, String> clientAddress) {
        this.config = config;
        this.clientAddress = clientAddress;
    }

    StatusReply.Builder standalone(long applied, boolean failed) {
        return common().setHealth(failed ? "failed" : "running")
                .setRole("standalone")
                .setLeading(!failed)
                .setLeader(failed ? 0 : config.self().value())
                .setDecided(applied)
                .setApplied(applied)
                .setExplanation(
                        failed
                                ? "has stopped for good: the store failed"
                                : "executes at once, without consensus");
    }

    StatusReply.Builder replicated(SwitchableEngine engine, List<PeerLink> links) {
        EngineStatus status = engine.status();
        return withEngine(engine)
                .mergeFrom(progress(status, links))
                .setTransport(config.transport())
                .setStorage(config.storage())
                .setHealth(status.health().name().toLowerCase(Locale.ROOT))
                .setRole(status.role())
                .setSnapshotPosition(status.snapshotPosition())
                .setQuorum(engine.quorum())
                .setDownAfterMillis(ClusterHealth.downAfter(engine.settings()).toMillis())
                .putAllCounters(engine.counters())
                .setExplanation(
                        status.leader().isEmpty() && status.health() == Health.RUNNING
                                ? engine.explain() + unreachable(links, status)
                                : engine.explain());
    }

    /** The part of a status that is cheap enough to be taken every second. */
    StatusReply progress(EngineStatus status, List<PeerLink> links) {
        StatusReply.Builder reply =
                StatusReply.newBuilder()
                        .setLeading(status.leading())
                        .setLeader(status.leader().map(NodeId::value).orElse(0))
                        .setEpoch(status.epoch())
                        .setDecided(status.decided())
                        .setApplied(status.applied());
        status.membership().members().forEach(member -> reply.addMembers(member(member, status)));
        links.forEach(link -> reply.addLinks(link(link)));
        return reply.build();
    }

    private StatusReply.Builder withEngine(SwitchableEngine engine) {
        Generation generation = engine.generation().orElseThrow();
        ChangeStep step = engine.step();
        return common().setEngine(generation.engine())
                .setGeneration(generation.number())
                .setEpochOffset(generation.epochs())
                .setFirstEngine(generation.origin())
                .setConfiguredEngine(config.engine())
                .setEngineChange(
                        step == ChangeStep.NONE ? "" : step.name().toLowerCase(Locale.ROOT));
    }

    /** Without a leader, the problems of connections matter most. */
    private static String unreachable(List<PeerLink> links, EngineStatus status) {
        StringBuilder text = new StringBuilder();
        for (PeerLink link : links) {
            link.problem()
                    .filter(problem -> status.membership().member(link.peer()).isPresent())
                    .ifPresent(
                            problem ->
                                    text.append("; no connection to node ")
                                            .append(link.peer())
                                            .append(": ")
                                            .append(problem));
        }
        return text.toString();
    }

    private StatusReply.Builder common() {
        return StatusReply.newBuilder()
                .setNode(config.self().value())
                .setCluster(config.cluster().name())
                .setMode(config.mode().word())
                .setStore(config.store())
                .setVersion(Version.TEXT);
    }

    private MemberStatus member(Member member, EngineStatus status) {
        MemberStatus.Builder told =
                MemberStatus.newBuilder()
                        .setNode(member.id().value())
                        .setAddress(member.address())
                        .setClientAddress(clientAddress.apply(member))
                        .setVotes(member.isVoter());
        for (EngineStatus.Peer peer : status.peers()) {
            if (peer.id().equals(member.id())) {
                tellContact(told, peer);
            }
        }
        return told.build();
    }

    private static void tellContact(MemberStatus.Builder told, EngineStatus.Peer peer) {
        if (peer.matched() >= 0) {
            told.setMatched(peer.matched());
        }
        if (peer.sinceContactMillis() >= 0) {
            told.setSinceContactMillis(peer.sinceContactMillis());
        }
    }

    private static LinkStatus link(PeerLink link) {
        LinkStatus.Builder told = counts(link);
        if (link.lostMillis() >= 0) {
            told.setLostMillis(link.lostMillis());
        }
        return told.build();
    }

    private static LinkStatus.Builder counts(PeerLink link) {
        return LinkStatus.newBuilder()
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
    }
}
