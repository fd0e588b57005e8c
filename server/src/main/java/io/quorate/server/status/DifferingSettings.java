package io.quorate.server.status;

import io.quorate.api.EngineStatus;
import io.quorate.api.Member;
import io.quorate.api.NodeId;
import io.quorate.api.Settings;
import io.quorate.kv.v1.StatusReply;
import io.quorate.runtime.generation.SwitchableEngine;
import io.quorate.server.peer.NodeInfoPart;
import io.quorate.server.peer.PeerDirectory;
import io.quorate.server.peer.v1.NodeInfo;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Reports the members that differ from this node in a setting that safety needs equal. No member is refused for it,
 * since an operator changes settings one node at a time.
 */
public final class DifferingSettings implements NodeInfoPart, StatusPart {
    private static final String QUORUM = "quorum";
    private static final String LEASE_READS = "lease_reads";

    /** A voter that restarts keeps its promise of a lease only for its own timeout. */
    private static final List<String> LEASE_TIMEOUTS = List.of("election_timeout", "election_timeout_min");

    private final SwitchableEngine engine;
    private final PeerDirectory peers;

    public DifferingSettings(SwitchableEngine engine, PeerDirectory peers) {
        this.engine = engine;
        this.peers = peers;
    }

    /** This node's values, in the order of their keys. */
    private Map<String, String> own(EngineStatus status) {
        Settings settings = engine.settings();
        String prefix = "consensus." + status.engine() + ".";
        Map<String, String> own = new TreeMap<>();
        if (settings.keys().contains(QUORUM)) {
            own.put(prefix + QUORUM, settings.text(QUORUM));
            // Until the log holds the quorums, a snapshot may keep those of an earlier setting.
            if (status.membership().version() == 0 && !engine.quorum().isEmpty()) {
                own.put(prefix + QUORUM + " in effect", engine.quorum());
            }
        }
        if (settings.keys().contains(LEASE_READS) && settings.bool(LEASE_READS)) {
            LEASE_TIMEOUTS.stream()
                    .filter(settings.keys()::contains)
                    .forEach(key -> own.put(prefix + key, settings.duration(key).toMillis() + "ms"));
        }
        return own;
    }

    @Override
    public void addTo(NodeInfo.Builder info) {
        info.putAllSharedSettings(own(engine.status()));
    }

    @Override
    public void addTo(StatusReply.Builder reply) {
        EngineStatus status = engine.status();
        Map<String, String> own = own(status);
        for (Member member : status.membership().members()) {
            firstDifference(status.node(), own, member.id())
                    .ifPresent(problem -> StatusPart.concern(
                            reply,
                            ConcernKind.SETTINGS_DIFFER,
                            problem,
                            "give all nodes the value that the cluster has run with, and restart those that you change",
                            ""));
        }
    }

    private Optional<String> firstDifference(NodeId self, Map<String, String> own, NodeId peer) {
        Map<String, String> theirs = peers.sharedSettings(peer);
        return own.keySet().stream()
                .filter(key -> theirs.containsKey(key) && !theirs.get(key).equals(own.get(key)))
                .findFirst()
                .map(key -> "%s is '%s' at node %s, but '%s' at node %s"
                        .formatted(key, own.get(key), self, theirs.get(key), peer));
    }
}
