package io.quorate.testkit.people;

import io.quorate.api.ClusterId;
import io.quorate.api.EngineStatus;
import io.quorate.api.Envelope;
import io.quorate.api.Member;
import io.quorate.api.NodeId;
import io.quorate.api.Storage;
import io.quorate.api.Transport;
import io.quorate.runtime.generation.Engines;
import io.quorate.runtime.rejoin.RejoinHost;
import io.quorate.runtime.storage.WalStorage;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The disk and the address of one process, for the real rejoin. It tells the node's {@link Folder} what is written to
 * it, and the {@link Saboteur} each step.
 */
final class SimRejoin implements RejoinHost {

    private static final Map<String, RejoinStep> STEPS_BY_TOPIC = Map.of(
            "join-point", RejoinStep.JOIN_POINT,
            "offer", RejoinStep.OFFER,
            "chunk", RejoinStep.DOWNLOAD);

    private final PeopleWorld world;
    private final Node node;
    private final NodeProcess process;

    /** What each history had acknowledged when the node began to ask. */
    private final Map<Lineage, Lineage.Acknowledged> floors = new HashMap<>();

    /** The replica that has last answered under each ID. */
    private final Map<NodeId, NodeReplica> answerers = new HashMap<>();

    private @Nullable RejoinStep step;
    private boolean hasCleared;

    SimRejoin(PeopleWorld world, Node node, NodeProcess process) {
        this.world = world;
        this.node = node;
        this.process = process;
    }

    /** Whether the process is between two openings of its folder. */
    boolean isRunning() {
        return step != null && step != RejoinStep.START;
    }

    @Override
    public ClusterId cluster() {
        return Software.CLUSTER;
    }

    @Override
    public NodeId self() {
        return node.id();
    }

    @Override
    public List<Member> members() {
        return node.config().members();
    }

    @Override
    public Engines engines() {
        return world.software().engines();
    }

    @Override
    public Transport connect(UUID boot) {
        for (Node each : world.nodes()) {
            floors.put(each.folder().lineage(), each.folder().lineage().acknowledgedSoFar());
        }
        process.present(boot);
        enter(RejoinStep.SURVEY);
        return process.transport();
    }

    @Override
    public void clear(boolean hasData) throws IOException {
        // By now, the leader is the only peer.
        NodeReplica leader = Objects.requireNonNull(
                answerers.get(process.transport().links().get(0).peer()));
        Lineage lineage = leader.lineage();
        world.count(hasData ? "rejoins over old files" : "rejoins into an empty folder");
        hasCleared = true;
        enter(RejoinStep.CLEAR);
        node.folder().beginClearing();
        WalStorage.destroy(node.disk());
        node.onCleared(new Folder.Rejoining(
                lineage,
                List.copyOf(world.bootsOf(node.id())),
                floors.getOrDefault(lineage, Lineage.Acknowledged.NOTHING)));
    }

    @Override
    public Storage openStorage(String firstEngine) {
        if (!hasCleared) {
            world.count("rejoins resumed after a restart");
        }
        enter(RejoinStep.CREATE);
        Boot boot = world.newBoot(node.folder(), node.id());
        node.folder().belongTo(node.id());
        return world.software()
                .open(node.disk(), node.id(), this::writeLog, boot.id())
                .storage();
    }

    private void writeLog(Runnable task) {
        if (hasState()) {
            enter(RejoinStep.COMPLETE);
        }
        task.run();
    }

    void onAnswerFrom(NodeReplica sender) {
        answerers.merge(sender.id(), sender, (known, next) -> next.isDead() ? known : next);
    }

    /** A request has its number, and then its topic. */
    void onSend(Envelope envelope) {
        if (isRunning()) {
            String text = envelope.payload().toUtf8();
            STEPS_BY_TOPIC.entrySet().stream()
                    .filter(each -> text.contains(each.getKey()))
                    .forEach(each -> enter(each.getValue()));
        }
    }

    void onOpening() {
        node.inspectFolder();
        if (node.folder().uncheckedRejoin().isPresent()) {
            enter(RejoinStep.START);
        } else {
            step = null;
        }
    }

    /** Checks what the replica begins with after a rejoin, before it has heard any peer. */
    void checkBeginning(NodeReplica replica, Lineage.Acknowledged floor) {
        EngineStatus status = replica.engine().status();
        if (status.membership().voters().contains(node.id())) {
            process.fail("has forgotten its votes, but begins as a voter");
        } else if (status.epoch() < floor.epoch()) {
            process.fail("has forgotten a vote: it begins in the epoch %d, after writes in %d"
                    .formatted(status.epoch(), floor.epoch()));
        } else if (replica.tally().count() < floor.commands()) {
            process.fail("begins with a state that is older than an acknowledged write: it has %d of %d"
                    .formatted(replica.tally().count(), floor.commands()));
        }
        world.count(replica.hasChangedEngine() ? "rejoins after a change of engine" : "rejoins");
    }

    /** Notes that the replica has got a history, which ends its rejoin. */
    void onHistory() {
        step = null;
    }

    void onEnded(boolean hasRefused) {
        if (step != null && !hasRefused) {
            world.count("crashes at " + (hasState() ? RejoinStep.COMPLETE : step));
        }
    }

    /** Whether the download has just ended. */
    private boolean hasState() {
        return step == RejoinStep.DOWNLOAD && world.software().hasSnapshot(node);
    }

    private void enter(RejoinStep next) {
        if (step != next) {
            step = next;
            node.log("rejoins: " + next);
            world.saboteur().onStep(next, node, process);
        }
    }
}
