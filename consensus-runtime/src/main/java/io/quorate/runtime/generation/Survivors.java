package io.quorate.runtime.generation;

import io.quorate.api.Capability;
import io.quorate.api.ConsensusError;
import io.quorate.api.EngineProvider;
import io.quorate.api.LogFormat;
import io.quorate.api.Membership;
import io.quorate.api.NodeId;
import io.quorate.api.ReplicaLog;
import io.quorate.api.SnapshotInfo;
import io.quorate.api.SnapshotStore;
import io.quorate.api.StateMachine;
import io.quorate.api.StorageContext;
import io.quorate.runtime.generation.GenerationMachine.Closing;
import io.quorate.runtime.history.HistoryStore;
import io.quorate.runtime.host.Incarnations;
import io.quorate.runtime.storage.DamagedStorageView;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * The storages of stopped nodes of a group that has lost its quorum. Together they yield the newest
 * state that is left: their newest snapshot, and all later commands in their logs. That state may
 * contain commands that were never decided, so only a new group may continue from it.
 */
public final class Survivors {

    private static final GenerationMachine.Listener IGNORED =
            new GenerationMachine.Listener() {
                @Override
                public void closed(Closing closing) {}

                @Override
                public void reopened(Closing closing, String reason) {}

                @Override
                public void opened(Closing closing, Generation next) {}
            };

    private final Map<NodeId, StoredGroup> storages;
    private final int group;
    private final Engines engines;

    /** The generations that any of the storages has, by their numbers. */
    private final TreeMap<Integer, Generation> generations = new TreeMap<>();

    /**
     * Opens what is left of a damaged storage of the kind {@code wal}, without changing it.
     *
     * @throws io.quorate.api.ConsensusException with {@link ConsensusError.Corrupt} if too little
     *     is left
     */
    public static StoredGroup openDamaged(StorageContext context, int group, Engines engines) {
        DamagedStorageView view =
                DamagedStorageView.open(
                        context,
                        (owner, notes) ->
                                StoredEngines.read(owner, notes, group)
                                        .formats(name -> engines.needed(name).logFormat()));
        StoredEngines stored = StoredEngines.read(view.owner(), view::note, group);
        return new StoredGroup(view, stored.first(), stored.byLog());
    }

    /**
     * Selects the storages to recover from. A node's storage is ignored if another storage
     * remembers that node with a different incarnation (the ID that a storage gets when it is
     * created): nodes that were wiped together may have begun a separate history.
     *
     * @param members the members that the group began with
     * @throws io.quorate.api.ConsensusException with {@link ConsensusError.Invalid} if the storages
     *     contradict each other, so that the right history is unknown
     */
    public Survivors(
            Map<NodeId, StoredGroup> found, int group, Membership members, Engines engines) {
        this.group = group;
        this.engines = engines;
        this.storages = new TreeMap<>(found);
        storages.entrySet()
                .removeIf(each -> isDisowned(each.getKey(), each.getValue(), found.values()));
        found.forEach(
                (node, own) -> {
                    if (!storages.containsKey(node) && !isDisowned(node, own, storages.values())) {
                        throw conflict(
                                node, nodesOf(found, witness -> isDisowned(node, own, witness)));
                    }
                });
        storages.forEach(this::requireOneHistory);
        for (StoredGroup stored : storages.values()) {
            GenerationChain.read(new GenerationStorage(stored.storage(), group))
                    .map(GenerationChain::all)
                    .orElseGet(() -> List.of(Generation.first(stored.firstEngine(), members)))
                    .forEach(each -> generations.putIfAbsent(each.number(), each));
        }
    }

    private void requireOneHistory(NodeId node, StoredGroup own) {
        List<NodeId> others =
                nodesOf(storages, other -> HistoryStore.areApart(own.storage(), other.storage()));
        if (!others.isEmpty()) {
            throw conflict(node, others);
        }
    }

    private static List<NodeId> nodesOf(
            Map<NodeId, StoredGroup> all, Predicate<StoredGroup> which) {
        return all.entrySet().stream()
                .filter(each -> which.test(each.getValue()))
                .map(Map.Entry::getKey)
                .toList();
    }

    private static RuntimeException conflict(NodeId node, List<NodeId> others) {
        return new ConsensusError.Invalid(
                        "node "
                                + node
                                + " holds another history than nodes "
                                + others
                                + "; name the nodes with the right data by --node or --data")
                .asException();
    }

    private static boolean isDisowned(
            NodeId node, StoredGroup own, Collection<StoredGroup> witnesses) {
        return witnesses.stream().anyMatch(witness -> isDisowned(node, own, witness));
    }

    private static boolean isDisowned(NodeId node, StoredGroup own, StoredGroup witness) {
        return own.enginesByLog().keySet().stream()
                .anyMatch(
                        log ->
                                Incarnations.isDisowned(
                                        node, own.storage(), witness.storage(), log));
    }

    /** The nodes whose storages are used. */
    public List<NodeId> nodes() {
        return List.copyOf(storages.keySet());
    }

    /** The engine that served the group last; empty if there is no storage. */
    public Optional<String> engine() {
        return Optional.ofNullable(generations.lastEntry()).map(last -> last.getValue().engine());
    }

    /**
     * Restores the newest snapshot, if it is ahead of the state.
     *
     * @param state empty, or the state of one of the nodes
     */
    public void restoreNewestSnapshot(StateMachine state) throws IOException {
        record Found(Generation generation, SnapshotStore store, SnapshotInfo snapshot) {}
        List<Found> found = new ArrayList<>();
        for (Generation generation : generations.descendingMap().values()) {
            for (StoredGroup stored : storagesOf(generation)) {
                GenerationStorage stores = new GenerationStorage(stored.storage(), group);
                SnapshotStore store = stores.snapshots(generation);
                stores.snapshotOf(generation)
                        .filter(info -> info.position() > state.lastApplied() && !store.isDamaged())
                        .ifPresent(info -> found.add(new Found(generation, store, info)));
            }
        }
        if (!found.isEmpty()) {
            Found newest =
                    Collections.max(found, Comparator.comparing(each -> each.snapshot.position()));
            try (InputStream in = newest.store.open(newest.snapshot)) {
                GenerationMachine.restore(state, newest.generation, newest.snapshot.position(), in);
            }
        }
    }

    /**
     * Applies the commands in the logs that the state does not contain yet.
     *
     * @return the position of the first command that is damaged in all logs, if any; the replay
     *     stops before it
     * @throws io.quorate.api.ConsensusException if all logs begin after the state's position
     */
    public OptionalLong replay(StateMachine state) {
        for (Generation generation : generations.values()) {
            Map.Entry<Integer, Generation> next = generations.higherEntry(generation.number());
            if (next == null
                    || !GenerationMachine.containsHistory(state.lastApplied(), next.getValue())) {
                OptionalLong damaged = replay(generation, state);
                if (damaged.isPresent()) {
                    return damaged;
                }
            }
        }
        return OptionalLong.empty();
    }

    private OptionalLong replay(Generation generation, StateMachine state) {
        EngineProvider engine = engines.needed(generation.engine());
        GenerationMachine machine =
                new GenerationMachine(state, generation, IGNORED, state.lastApplied());
        long applied = machine.lastApplied();
        SurvivingCommands commands = new SurvivingCommands(format(engine), engine::describe);
        List<ReplicaLog> logs = new ArrayList<>();
        try {
            for (StoredGroup stored : storagesOf(generation)) {
                int number = GenerationStorage.of(generation.number(), group);
                Optional<SnapshotInfo> snapshot = stored.storage().snapshots(number).current();
                if (snapshot.map(SnapshotInfo::position).orElse(0L) <= applied) {
                    ReplicaLog log = stored.storage().openLog(number, GenerationStorage.IGNORED);
                    logs.add(log);
                    commands.add(log, snapshot);
                }
            }
            if (logs.isEmpty()) {
                throw gapAfter(applied, generation);
            }
            if (!engine.capabilities().contains(Capability.OUT_OF_ORDER_DECISION)) {
                commands.keepNewestLog();
            }
            return commands.forEachBatchAfter(applied, machine::apply);
        } finally {
            logs.forEach(ReplicaLog::close);
        }
    }

    private List<StoredGroup> storagesOf(Generation generation) {
        int log = GenerationStorage.of(generation.number(), group);
        return storages.values().stream()
                .filter(stored -> stored.enginesByLog().containsKey(log))
                .toList();
    }

    private static LogFormat format(EngineProvider engine) {
        String problem = "the log of engine '" + engine.name() + "' cannot be read without it";
        return engine.logFormat().orElseThrow(new ConsensusError.Invalid(problem)::asException);
    }

    private static RuntimeException gapAfter(long position, Generation generation) {
        return new ConsensusError.Corrupt(
                        "the snapshot of " + generation,
                        0,
                        "it is damaged, and no log continues after position " + position)
                .asException();
    }
}
