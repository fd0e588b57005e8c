package io.quorate.runtime.backup;

import io.quorate.api.ConsensusError;
import io.quorate.api.ConsensusException;
import io.quorate.api.Member;
import io.quorate.api.Membership;
import io.quorate.api.NodeId;
import io.quorate.api.Storage;
import io.quorate.api.StorageContext;
import io.quorate.api.StorageProvider;
import io.quorate.runtime.digest.DivergenceMark;
import io.quorate.runtime.generation.Engines;
import io.quorate.runtime.generation.StoredGroup;
import io.quorate.runtime.generation.Survivors;
import io.quorate.runtime.history.HistoryStore;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Consumer;

/** Internal: the logs of one group on stopped nodes, opened for a salvage. No file of theirs changes. */
public final class SurvivingLogs implements AutoCloseable {

    /** Reading a log needs no members, and a tool may not know them. */
    private static final Membership ANY_MEMBERS = Membership.initial(Member.voters("unknown"));

    /** A log is so damaged that nothing of it can be used. */
    public static final class UnreadableLogException extends IllegalStateException {
        private static final long serialVersionUID = 1;

        private UnreadableLogException(NodeId node, ConsensusException cause) {
            super("the log of node " + node + " cannot be read: " + cause.getMessage(), cause);
        }
    }

    private final int group;
    private final Engines engines;
    private final Consumer<String> warnings;
    private final Map<NodeId, StoredGroup> logs = new TreeMap<>();

    /** @param warnings receives the reason for all that is left out */
    public SurvivingLogs(int group, Engines engines, Consumer<String> warnings) {
        this.group = group;
        this.engines = engines;
        this.warnings = warnings;
    }

    /**
     * Opens a node's storage, or what is left of it if it is damaged.
     *
     * @throws UnreadableLogException if too little is left
     * @throws ConsensusException if the node runs, or the files belong to another one
     */
    public void open(StorageProvider provider, StorageContext context) {
        try {
            add(context.node(), StoredGroup.open(provider::openForTrial, context, group));
        } catch (ConsensusException e) {
            if (!(e.error() instanceof ConsensusError.Corrupt)) {
                throw e;
            }
            warnings.accept("node " + context.node() + " has damaged files: " + e.getMessage());
            add(context.node(), openDamaged(context));
        }
    }

    private StoredGroup openDamaged(StorageContext context) {
        try {
            return Survivors.openDamaged(context, group, engines);
        } catch (ConsensusException e) {
            throw new UnreadableLogException(context.node(), e);
        }
    }

    /** Takes over a storage that the caller has opened. */
    public void add(NodeId node, StoredGroup log) {
        logs.put(node, log);
    }

    /** Refuses the logs of an application's replicas whose states have diverged. */
    public void requireNoDivergence() {
        logs.forEach((node, log) -> {
            if (DivergenceMark.in(log.storage(), group).read().isPresent()) {
                throw new IllegalStateException("the state of node "
                        + node
                        + " has diverged from the group's; move its folder away, or"
                        + " leave it out");
            }
        });
    }

    /** The storages to recover from: all but those of nodes that have lost their data. */
    public Survivors survivors() {
        Survivors survivors = new Survivors(logs, group, ANY_MEMBERS, engines);
        logs.keySet().stream()
                .filter(node -> isLeftOut(node, survivors))
                .forEach(node -> warnings.accept("node " + node + " is left out: it has lost its data"));
        return survivors;
    }

    /** The storages that {@code survivors} uses. */
    public List<Storage> storagesOf(Survivors survivors) {
        return survivors.nodes().stream()
                .map(node -> Objects.requireNonNull(logs.get(node)).storage())
                .toList();
    }

    /** The IDs of the history in the logs that {@code survivors} uses. */
    public List<String> historyIds(Survivors survivors) {
        return storagesOf(survivors).stream()
                .flatMap(storage -> HistoryStore.idsIn(storage).stream())
                .distinct()
                .toList();
    }

    /** Whether the node has a log, which {@code survivors} does not use. */
    public boolean isLeftOut(NodeId node, Survivors survivors) {
        return logs.containsKey(node) && !survivors.nodes().contains(node);
    }

    @Override
    public void close() {
        logs.values().forEach(StoredGroup::close);
    }
}
