package io.quorate.runtime.generation;

import io.quorate.api.Capability;
import io.quorate.api.ConsensusError;
import io.quorate.api.Decision;
import io.quorate.api.EngineProvider;
import io.quorate.api.LogFormat;
import io.quorate.api.Membership;
import io.quorate.api.NodeId;
import io.quorate.api.SnapshotInfo;
import io.quorate.api.SnapshotStore;
import io.quorate.api.StateMachine;
import io.quorate.api.StorageContext;
import io.quorate.runtime.database.DatabaseRecord;
import io.quorate.runtime.generation.GenerationMachine.Closing;
import io.quorate.runtime.history.HistoryStore;
import io.quorate.runtime.host.Incarnations;
import io.quorate.runtime.storage.DamagedStorageView;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * The storages of a group's stopped nodes. Together they yield a state: one of their snapshots, and later commands in
 * their logs. That state may contain commands that were never decided, so only a new group may continue from it.
 */
public final class Survivors {

    static final GenerationMachine.Listener IGNORED = new GenerationMachine.Listener() {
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
     * @throws io.quorate.api.ConsensusException with {@link ConsensusError.Corrupt} if too little is left
     */
    public static StoredGroup openDamaged(StorageContext context, int group, Engines engines) {
        DamagedStorageView view = DamagedStorageView.open(
                context,
                (owner, notes) -> StoredEngines.read(owner, notes, group)
                        .formats(name -> engines.needed(name).logFormat()));
        StoredEngines stored = StoredEngines.read(view.owner(), view::note, group);
        return new StoredGroup(view, stored.first(), stored.byLog());
    }

    /**
     * Selects the storages to recover from. A node's storage is ignored if another storage remembers that node with a
     * different incarnation (the ID that a storage gets when it is created): nodes that were wiped together may have
     * begun a separate history.
     *
     * @param members the members that the group began with
     * @throws io.quorate.api.ConsensusException with {@link ConsensusError.Invalid} if the storages contradict each
     *     other, so that the right history is unknown
     */
    public Survivors(Map<NodeId, StoredGroup> found, int group, Membership members, Engines engines) {
        this.group = group;
        this.engines = engines;
        this.storages = new TreeMap<>(found);
        storages.entrySet().removeIf(each -> isDisowned(each.getKey(), each.getValue(), found.values()));
        found.forEach((node, own) -> {
            if (!storages.containsKey(node) && !isDisowned(node, own, storages.values())) {
                throw conflict(node, nodesOf(found, witness -> isDisowned(node, own, witness)));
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
        List<NodeId> others = nodesOf(storages, other -> HistoryStore.areApart(own.storage(), other.storage()));
        if (!others.isEmpty()) {
            throw conflict(node, others);
        }
    }

    private static List<NodeId> nodesOf(Map<NodeId, StoredGroup> all, Predicate<StoredGroup> which) {
        return all.entrySet().stream()
                .filter(each -> which.test(each.getValue()))
                .map(Map.Entry::getKey)
                .toList();
    }

    private static RuntimeException conflict(NodeId node, List<NodeId> others) {
        return new ConsensusError.Invalid("node "
                        + node
                        + " holds another history than nodes "
                        + others
                        + "; name the nodes with the right data by --node or --data")
                .asException();
    }

    private static boolean isDisowned(NodeId node, StoredGroup own, Collection<StoredGroup> witnesses) {
        return witnesses.stream().anyMatch(witness -> isDisowned(node, own, witness));
    }

    private static boolean isDisowned(NodeId node, StoredGroup own, StoredGroup witness) {
        return own.enginesByLog().keySet().stream()
                .anyMatch(log -> Incarnations.isDisowned(node, own.storage(), witness.storage(), log));
    }

    /** The nodes whose storages are used. */
    public List<NodeId> nodes() {
        return List.copyOf(storages.keySet());
    }

    /** The engine that served the group last; empty if there is no storage. */
    public Optional<String> engine() {
        return Optional.ofNullable(generations.lastEntry())
                .map(last -> last.getValue().engine());
    }

    /** Whether an empty state may not be the one before position 1, as with a state on disk. */
    public boolean mayHaveInitialData() {
        return storages.values().stream().anyMatch(stored -> DatabaseRecord.existsIn(stored.storage(), group));
    }

    /** The snapshots that are not known to be damaged. */
    public List<SurvivingState> snapshots() {
        List<SurvivingState> found = new ArrayList<>();
        for (Generation generation : generations.descendingMap().values()) {
            for (StoredGroup stored : storagesOf(generation).values()) {
                GenerationStorage stores = new GenerationStorage(stored.storage(), group);
                SnapshotStore store = stores.snapshots(generation);
                stores.snapshotOf(generation)
                        .filter(info -> !store.isDamaged())
                        .ifPresent(info -> found.add(stateOf(generation, store, info)));
            }
        }
        return found;
    }

    private static SurvivingState stateOf(Generation generation, SnapshotStore store, SnapshotInfo snapshot) {
        return new SurvivingState(snapshot.position(), state -> {
            try (InputStream in = store.open(snapshot)) {
                GenerationMachine.restore(state, generation, snapshot.position(), in);
            }
            return true;
        });
    }

    /**
     * Applies the commands in the logs that the state does not contain yet.
     *
     * @return the position of the first command that is damaged in all logs, if any; the replay stops before it
     * @throws io.quorate.api.ConsensusException if all logs begin after the state's position
     */
    public OptionalLong replay(StateMachine state) {
        for (Generation generation : generations.values()) {
            if (!isContained(generation, state)) {
                OptionalLong damaged = replay(generation, state);
                if (damaged.isPresent()) {
                    return damaged;
                }
            }
        }
        return OptionalLong.empty();
    }

    private OptionalLong replay(Generation generation, StateMachine state) {
        GenerationMachine machine = new GenerationMachine(state, generation, IGNORED, state.lastApplied());
        long applied = machine.lastApplied();
        Map<NodeId, StoredGroup> continuing = storagesOf(generation);
        continuing.values().removeIf(stored -> snapshotPosition(stored, generation) > applied);
        if (continuing.isEmpty()) {
            throw gapAfter(applied, generation);
        }
        try (SurvivingCommands commands = read(generation, continuing, Map.of(), 0)) {
            return commands.forEachBatch(applied, Long.MAX_VALUE, machine::apply);
        }
    }

    /**
     * As {@link #replay}, but stops before the first position that no log has, or at which the group may have decided
     * something else than the logs have.
     *
     * @param applied the positions of the nodes' own states, as far as they are known
     * @param contained first gets the last commands that the state contains, if the logs have them
     * @return the position that the state has reached
     */
    public long replayWithoutGaps(StateMachine state, Map<NodeId, Long> applied, Consumer<Decision> contained) {
        long reached = state.lastApplied();
        for (Generation generation : generations.values()) {
            if (!GenerationMachine.containsHistory(state.lastApplied(), generation)) {
                break;
            }
            if (!isContained(generation, state)) {
                GenerationMachine machine = new GenerationMachine(state, generation, IGNORED, state.lastApplied());
                try (SurvivingCommands commands =
                        read(generation, storagesOf(generation), applied, decidedIn(generation, applied))) {
                    reached = replayRun(commands, machine, contained);
                }
                reached = machine.isOpen() ? reached : state.lastApplied();
            }
        }
        return reached;
    }

    private static long replayRun(SurvivingCommands commands, GenerationMachine machine, Consumer<Decision> contained) {
        long from = machine.lastApplied();
        commands.forEachBatch(
                commands.startOfBatchUpTo(from),
                from,
                batch -> batch.stream()
                        .filter(each -> !Seal.isSeal(each.command()))
                        .forEach(contained));
        long end = commands.endOfRunAfter(from);
        return commands.forEachBatch(from, end, machine::apply).orElse(end + 1) - 1;
    }

    /** Whether a state has all commands of a generation that has ended. */
    private boolean isContained(Generation generation, StateMachine state) {
        Map.Entry<Integer, Generation> next = generations.higherEntry(generation.number());
        return next != null && GenerationMachine.containsHistory(state.lastApplied(), next.getValue());
    }

    /** The position up to which any node knows a generation's entries to be decided. */
    private long decidedIn(Generation generation, Map<NodeId, Long> applied) {
        if (generations.higherKey(generation.number()) != null) {
            return Long.MAX_VALUE;
        }
        long decided = 0;
        for (Map.Entry<NodeId, StoredGroup> each : storagesOf(generation).entrySet()) {
            long position = applied.getOrDefault(each.getKey(), 0L);
            decided = Math.max(decided, Math.max(position, snapshotPosition(each.getValue(), generation)));
        }
        return decided;
    }

    private SurvivingCommands read(
            Generation generation, Map<NodeId, StoredGroup> nodes, Map<NodeId, Long> applied, long decided) {
        EngineProvider engine = engines.needed(generation.engine());
        int number = GenerationStorage.of(generation.number(), group);
        SurvivingCommands commands = new SurvivingCommands(format(engine), engine::describe);
        try {
            nodes.forEach((node, stored) -> commands.add(
                    stored.storage().openLog(number, GenerationStorage.IGNORED),
                    stored.storage().snapshots(number).current(),
                    endOf(generation, stored).orElse(applied.getOrDefault(node, 0L))));
        } catch (RuntimeException e) {
            commands.close();
            throw e;
        }
        if (engine.capabilities().contains(Capability.OUT_OF_ORDER_DECISION)) {
            commands.chooseByEpoch(decided);
        } else {
            commands.chooseByRecency(decided);
        }
        return commands;
    }

    /** The last position of a generation, if the node has applied its log up to there. */
    private OptionalLong endOf(Generation generation, StoredGroup stored) {
        Generation next = generations.get(generation.number() + 1);
        return next != null && has(stored, next) ? OptionalLong.of(next.start()) : OptionalLong.empty();
    }

    private long snapshotPosition(StoredGroup stored, Generation generation) {
        int number = GenerationStorage.of(generation.number(), group);
        return stored.storage()
                .snapshots(number)
                .current()
                .map(SnapshotInfo::position)
                .orElse(0L);
    }

    private Map<NodeId, StoredGroup> storagesOf(Generation generation) {
        Map<NodeId, StoredGroup> found = new TreeMap<>(storages);
        found.values().removeIf(stored -> !has(stored, generation));
        return found;
    }

    private boolean has(StoredGroup stored, Generation generation) {
        return stored.enginesByLog().containsKey(GenerationStorage.of(generation.number(), group));
    }

    static LogFormat format(EngineProvider engine) {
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
