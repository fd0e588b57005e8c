package io.quorate.server.program;

import io.quorate.api.ConsensusEngine;
import io.quorate.api.EngineStatus;
import io.quorate.api.NodeId;
import io.quorate.kv.ProgramId;
import io.quorate.kv.health.NodeHealth;
import io.quorate.kv.program.TimeToLive;
import io.quorate.kv.state.ProgramState;
import io.quorate.kv.state.ProgramUse;
import io.quorate.kv.state.VersionedStore;
import io.quorate.kv.v1.StatusReply;
import io.quorate.server.lifecycle.NodeService;
import io.quorate.server.peer.PeerDirectory;
import io.quorate.server.status.StatusPart;
import io.quorate.server.thread.Scheduler;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reports programs in use that this node or another member lacks, in the status and the log. */
public final class MissingPrograms implements NodeService, StatusPart {
    private static final Logger LOG = LoggerFactory.getLogger(MissingPrograms.class);
    private static final long PERIOD_MILLIS = 5_000;

    private final ConsensusEngine engine;
    private final ProgramState state;
    private final MemberPrograms members;
    private final PeerDirectory peers;
    private final Scheduler scheduler;

    /** The problem that was logged last. Only the scheduler's thread uses it. */
    private Optional<String> logged = Optional.empty();

    public MissingPrograms(
            ConsensusEngine engine,
            VersionedStore store,
            MemberPrograms members,
            PeerDirectory peers,
            Scheduler scheduler) {
        this.engine = engine;
        this.state = store.programs();
        this.members = members;
        this.peers = peers;
        this.scheduler = scheduler;
    }

    @Override
    public void start() {
        scheduler.every(PERIOD_MILLIS, this::logNewProblem);
    }

    /**
     * Describes the missing program that this node waits for; empty unless the node has stopped at a committed call of
     * a program that it lacks. The text continues a sentence that begins with the node's name, such as "node 1".
     */
    public Optional<String> waiting() {
        return state.awaited()
                .map(program -> "waits for "
                        + program
                        + ", which the cluster has called: "
                        + members.advice(program)
                        + ", and it continues where it stopped");
    }

    /**
     * Why this build cannot run the replica: it is {@link #waiting}, or has only older versions of a program than the
     * state needs. A program of which it has no version may be one that is being removed from all nodes. The text
     * continues a sentence that begins with the node's name.
     */
    public Optional<String> unsupported() {
        return waiting().or(this::outdated);
    }

    private Optional<String> outdated() {
        return state.used().values().stream()
                .map(ProgramUse::program)
                .filter(members::hasOnlyOlder)
                .findFirst()
                .map(id -> "lacks " + id + ", which is in use: " + members.advice(id));
    }

    /**
     * Why a program that the cluster uses cannot be called. The leader checks that all members have the programs; a
     * follower checks only itself.
     */
    private Optional<String> problem() {
        if (state.used().isEmpty()) {
            return Optional.empty();
        }
        EngineStatus status = engine.status();
        List<NodeId> ids = status.leading() ? MemberPrograms.idsOf(status) : List.of(status.node());
        String effect = members.allHave(TimeToLive.ID, ids)
                ? "calls of a program are refused"
                : "calls of programs are refused and keys do not expire";
        return members.inUse().stream()
                .map(ProgramId::name)
                .filter(name -> members.common(name, ids).isEmpty())
                .findFirst()
                .map(name -> effect + ", since " + members.problem(name, ids));
    }

    private void logNewProblem() {
        Optional<String> problem = problem();
        if (!problem.equals(logged)) {
            problem.ifPresent(text -> LOG.warn("{}", text));
            logged = problem;
        }
    }

    @Override
    public void addTo(StatusReply.Builder status) {
        peers.ownFeatures().addTo(status);
        problem().ifPresent(text -> StatusPart.explain(status.setProgramProblem(text), text));
        waiting()
                .ifPresent(text -> status.setHealth(NodeHealth.WAITING.word())
                        .setExplanation(text)
                        .setProgramProblem("node " + status.getNode() + " " + text));
    }
}
