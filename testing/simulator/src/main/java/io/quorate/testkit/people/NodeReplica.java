package io.quorate.testkit.people;

import io.quorate.api.Bytes;
import io.quorate.api.ConsensusEngine;
import io.quorate.api.ConsensusError;
import io.quorate.api.EngineEvent;
import io.quorate.api.Envelope;
import io.quorate.api.NodeId;
import io.quorate.api.Storage;
import io.quorate.runtime.generation.Generations;
import io.quorate.runtime.generation.StoredGroup;
import io.quorate.runtime.group.Group;
import io.quorate.runtime.history.HistoryGate;
import io.quorate.runtime.history.HistoryStore;
import io.quorate.runtime.host.Incarnations;
import io.quorate.runtime.start.Opening;
import io.quorate.support.OpenParts;
import io.quorate.support.ReservedGroups;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * One opening of a {@link Node}'s folder: the real storage, gate and engine, put together as a server or an application
 * does it.
 */
final class NodeReplica {

    private final PeopleWorld world;
    private final Node node;
    private final NodeProcess process;
    private final Folder folder;
    private final Config config;
    private final Boot boot;
    private final Tally tally;
    private final FoundingCheck founding;

    /** The hellos that this replica has sent while it had no history. */
    private final Set<Bytes> hellosWithoutHistory = new HashSet<>();

    private final OpenParts open = new OpenParts();
    private @Nullable Parts parts;
    private boolean hasHistory;
    private boolean decidesAlone;
    private boolean wasEmpty;
    private boolean isClosed;
    private boolean wasAdmitted;
    private boolean isInNextGeneration;

    private record Parts(HistoryGate gate, Group group) {}

    NodeReplica(PeopleWorld world, Node node, NodeProcess process, Boot boot) {
        this.process = process;
        this.world = world;
        this.node = node;
        this.folder = node.folder();
        this.config = node.config();
        this.boot = boot;
        this.tally = new Tally(folder, this::fail);
        this.founding = new FoundingCheck(
                node.id(), config, world.fleet()::now, process.transport().reconnectMax());
    }

    NodeId id() {
        return node.id();
    }

    Node node() {
        return node;
    }

    Folder folder() {
        return folder;
    }

    Lineage lineage() {
        return folder.lineage();
    }

    Boot boot() {
        return boot;
    }

    Tally tally() {
        return tally;
    }

    ConsensusEngine engine() {
        return Objects.requireNonNull(parts).group().engine();
    }

    HistoryGate gate() {
        return Objects.requireNonNull(parts).gate();
    }

    Generations generations() {
        return Objects.requireNonNull(parts).group().generations();
    }

    boolean hasChangedEngine() {
        return generations().generation().orElseThrow().number() > 0;
    }

    boolean isStarted() {
        return parts != null && !isDead();
    }

    /** Whether the replica is closed, or its process has ended. */
    boolean isDead() {
        return isClosed || process.isDead();
    }

    boolean isPaused() {
        return process.isPaused();
    }

    void run(Runnable task) {
        process.run(task);
    }

    /** Fails the world for what this replica does, as a clause without a subject. */
    void fail(String act) {
        if (!isDead()) {
            process.fail(act);
        }
    }

    // ---- starting and stopping ----

    void open(Opening opening) {
        try {
            assemble(opening);
        } catch (RuntimeException e) {
            close();
            throw e;
        }
        folder.uncheckedRejoin().ifPresent(floor -> process.rejoin().checkBeginning(this, floor));
        folder.onRejoinChecked();
    }

    private void assemble(Opening opening) {
        Software software = world.software();
        StoredGroup stored = open.add(software.open(node.disk(), id(), process.newDiskLane(), boot.id()));
        Storage storage = stored.storage();
        folder.belongTo(id());
        HistoryGate.Setup setup = new HistoryGate.Setup(
                Software.CLUSTER,
                config.members(),
                software.groupSettings(config),
                config.rule().given(),
                problem -> node.log(problem.description()));
        HistoryStore store =
                HistoryStore.ofGroup(id(), storage, stored.enginesByLog().keySet(), software.isServer());
        opening.check(storage, store);
        wasEmpty = store.isEmpty();
        HistoryGate gate = open.add(HistoryGate.open(setup, store, process.transport(), process.newLanes()));
        decidesAlone = gate.holdsEngine();
        Group group = open.add(software.group(this, process, gate, storage));
        group.engine().addListener(this::onEvent);
        group.start();
        opening.guard(gate, group);
        gate.start();
        parts = new Parts(gate, group);
        hasHistory = gate.status().id().isPresent();
    }

    void close() {
        if (!process.isDead()) {
            open.close();
        }
        isClosed = true;
    }

    /** Whether the replica is empty, and will begin a lineage of its own if it founds a history. */
    boolean waitsAlone() {
        return decidesAlone && wasEmpty && !hasHistory;
    }

    /** Checks the history once the replica has one. Returns whether it has just got it. */
    private boolean noteHistory() {
        if (hasHistory || parts == null || gate().status().id().isEmpty()) {
            return false;
        }
        if (waitsAlone()) {
            folder.beginOwnLineage();
            admitTo(lineage());
        }
        hasHistory = true;
        process.rejoin().onHistory();
        node.log("has the history " + gate().status().id().orElseThrow());
        founding.onHistory(decidesAlone).ifPresent(this::fail);
        return true;
    }

    private void onEvent(EngineEvent event) {
        if (decidesAlone && !noteHistory() && !hasHistory && event.kind() == EngineEvent.Kind.LEADER_CHANGED) {
            fail("elects itself before it has a history");
        }
        if (event.kind() == EngineEvent.Kind.FAILED && parts != null) {
            world.fleet()
                    .after(
                            1,
                            () -> engine().status()
                                    .failure()
                                    .filter(any -> !isDead())
                                    .ifPresent(process::onFailed));
        }
    }

    /** Whether the operator has done something to this node that explains its refusal. */
    boolean hasCause(ConsensusError error) {
        if (error instanceof ConsensusError.Corrupt) {
            return folder.isBeingCleared();
        }
        if (error instanceof ConsensusError.Amnesia) {
            // Without a history, a node stores no verdict and has nothing to lose.
            return !node.isIntact() || (parts != null && gate().status().id().isEmpty());
        }
        if (error instanceof ConsensusError.Invalid && folder.isRejoining() && parts == null) {
            return true;
        }
        if (error instanceof ConsensusError.Mismatch) {
            return folder.isOfAnother(id()) || parts == null;
        }
        // Once other quorums are around, a history may have begun with them.
        return error instanceof ConsensusError.Invalid
                && (config.isEdited() || world.counts().containsKey(Act.EDIT_QUORUMS.name()));
    }

    /** Notes the members and quorums of this replica, which is asked as a leader. */
    void onAskedAsLeader() {
        lineage().onLeader(engine().status().membership());
        if (config.hasOtherQuorums()) {
            lineage().onOtherQuorums();
        }
    }

    /** Gives the operator's word that a majority may found a history. */
    void requestFounding() {
        founding.onRequested();
        run(gate()::found);
    }

    // ---- messages ----

    void onSend(Envelope envelope) {
        if (envelope.group() != ReservedGroups.HISTORY) {
            if (envelope.generation() == 1 && !isInNextGeneration) {
                enterNextGeneration();
            }
            if (isProtocol(envelope) && !wasAdmitted && !node.isIntact()) {
                fail("has lost data, but takes part in the protocol");
            }
        } else if (gate().status().id().isEmpty()) {
            hellosWithoutHistory.add(envelope.payload());
        } else if (noteHistory()) {
            world.blindSpots().onHistory(this, envelope.payload());
        }
    }

    /**
     * Each generation has its own votes, and its own record of boots. So a node that has lost only what it had told the
     * first one is as good as intact in the next.
     */
    private void enterNextGeneration() {
        List<Boot> lost = world.bootsOf(id()).stream()
                .filter(each -> !folder.hasAllOf(each))
                .toList();
        if (!node.isIntact() && lost.stream().noneMatch(lineage()::hasHeardInNextGeneration)) {
            lost.forEach(folder::standInFor);
            lineage().supersede(boot);
            world.count("losses that ended with their generation");
        }
        isInNextGeneration = true;
        lineage().onHeardInNextGeneration(boot);
    }

    private static boolean isProtocol(Envelope envelope) {
        return envelope.generation() != Integer.MAX_VALUE && !Incarnations.isHandshake(envelope);
    }

    /** Notes a message that arrives; false if it must be withheld. */
    boolean mayReceive(NodeReplica sender, Envelope envelope) {
        boolean isHello = envelope.group() == ReservedGroups.HISTORY;
        boolean isEmpty = isHello && sender.hellosWithoutHistory.contains(envelope.payload());
        // A hello has its version in the place of the generation.
        if (world.blindSpots().keepsApart(sender, this, isEmpty, isHello ? 0 : envelope.generation())) {
            world.count("messages kept from a node that could not know better");
            return false;
        }
        if (isHello) {
            if (decidesAlone) {
                noteHistory();
            }
            founding.onHello(sender.id(), isEmpty, isPaused());
            if (!isEmpty) {
                world.blindSpots().onHello(sender, this, envelope.payload());
            }
        }
        return true;
    }

    /** Notes that this boot rightfully takes part in a lineage. */
    void admitTo(Lineage lineage) {
        wasAdmitted = true;
        lineage.admit(boot);
    }

    /** Called for each envelope that the gate lets through. */
    void onDelivered(UUID presented) {
        NodeReplica sender = world.senderOf(presented).orElseThrow();
        lineage().meet(sender.lineage());
        world.blindSpots().onContact(sender, this);
    }

    String explain() {
        return engine().explain()
                + gate().status().problems().stream()
                        .map(problem -> ", " + problem.description())
                        .collect(Collectors.joining());
    }
}
