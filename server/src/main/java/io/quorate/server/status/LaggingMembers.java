package io.quorate.server.status;

import io.quorate.api.ConsensusEngine;
import io.quorate.api.EngineStatus;
import io.quorate.api.NodeId;
import io.quorate.kv.v1.StatusReply;
import io.quorate.server.lifecycle.NodeService;
import io.quorate.server.lifecycle.Replicated;
import io.quorate.server.thread.Scheduler;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/**
 * Reports members that are running but keep lagging. The lag is measured in time, not in log
 * positions, since under load every member is briefly a few positions behind. A member lags if it
 * lacks a position that was committed {@value #VOTER_SECONDS_MAX} s ago (for a learner, {@value
 * #LEARNER_SECONDS_MAX} s). The leader checks the other members' logs, and each node checks its own
 * applied position.
 */
@Singleton
@Replicated
final class LaggingMembers implements NodeService, StatusPart {
    private static final long PERIOD_MILLIS = 1_000;

    private static final int VOTER_SECONDS_MAX = 30;

    /**
     * A learner may lag for longer, since it may be fetching the whole state, and no quorum depends
     * on it.
     */
    private static final int LEARNER_SECONDS_MAX = 600;

    /**
     * A member that is silent for this long is not reported here, since the health verdict already
     * reports it.
     */
    private static final long SILENCE_MILLIS_MAX = 15_000;

    private final Supplier<EngineStatus> engine;
    private final Scheduler scheduler;

    /** The decided position at each of the last samples, as a ring buffer. */
    private final long[] decided = new long[LEARNER_SECONDS_MAX + 1];

    /**
     * For each member, the number of the sample since which its progress has been observed without
     * a break.
     */
    private Map<NodeId, Long> observedSince = Map.of();

    private long sample;
    private volatile List<String> problems = List.of();

    @Inject
    LaggingMembers(ConsensusEngine engine, Scheduler scheduler) {
        this(engine::status, scheduler);
    }

    LaggingMembers(Supplier<EngineStatus> engine, Scheduler scheduler) {
        this.engine = engine;
        this.scheduler = scheduler;
    }

    @Override
    public void start() {
        scheduler.every(PERIOD_MILLIS, this::check);
    }

    private void check() {
        EngineStatus status = engine.get();
        decided[(int) (++sample % decided.length)] = status.decided();
        Map<NodeId, Long> since = new HashMap<>();
        List<String> found = new ArrayList<>();
        for (EngineStatus.Peer progress : progressOf(status)) {
            NodeId id = progress.id();
            long first = observedSince.getOrDefault(id, sample);
            since.put(id, first);
            boolean votes = status.membership().voters().contains(id);
            int seconds = votes ? VOTER_SECONDS_MAX : LEARNER_SECONDS_MAX;
            if (sample - first >= seconds
                    && progress.matched() < decided[(int) ((sample - seconds) % decided.length)]) {
                found.add(
                        (votes ? "node " : "learner ")
                                + id
                                + " stays more than "
                                + seconds
                                + " s behind"
                                + (id.equals(status.node())
                                        ? " in applying the log"
                                        : " the leader"));
            }
        }
        observedSince = since;
        problems = List.copyOf(found);
    }

    /** This node with its applied position, and the peers whose positions it knows. */
    private static List<EngineStatus.Peer> progressOf(EngineStatus status) {
        List<EngineStatus.Peer> all = new ArrayList<>();
        if (status.health() == EngineStatus.Health.RUNNING) {
            all.add(new EngineStatus.Peer(status.node(), status.applied(), 0));
        }
        for (EngineStatus.Peer peer : status.peers()) {
            long silence = peer.sinceContactMillis();
            if (status.leading()
                    && peer.matched() >= 0
                    && silence >= 0
                    && silence < SILENCE_MILLIS_MAX) {
                all.add(peer);
            }
        }
        return all;
    }

    @Override
    public void addTo(StatusReply.Builder status) {
        for (String problem : problems) {
            StatusPart.concern(
                    status,
                    ConcernKind.MEMBER_BEHIND,
                    problem,
                    "check the disk, CPU and links of the node that is behind",
                    "quorate status --links");
        }
    }
}
