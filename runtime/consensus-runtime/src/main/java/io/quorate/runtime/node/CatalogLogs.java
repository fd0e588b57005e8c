package io.quorate.runtime.node;

import io.quorate.api.Bytes;
import io.quorate.api.LogFormat;
import io.quorate.api.ReplicaNode;
import io.quorate.runtime.repair.LogDirectory;
import io.quorate.runtime.repair.LogGaps;
import io.quorate.runtime.storage.SharedStorage;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * The logs of the groups in a catalog. A log's "name" is the number that its group uses for it, as opposed to the
 * number that the shared storage has allocated.
 */
record CatalogLogs(CatalogContents catalog, Function<String, Optional<LogFormat>> ofEngine) implements LogDirectory {

    /**
     * The group that a log belongs to. A log's name combines the numbers of its group and its generation; see
     * {@code GenerationStorage}.
     */
    static int groupOf(int name) {
        return name % (ReplicaNode.GROUP_MAX + 1);
    }

    private Optional<StoredReplica> ownerOf(int name) {
        return Optional.ofNullable(catalog.get(groupOf(name)));
    }

    @Override
    public SortedMap<Integer, LogFormat> formats() {
        SortedMap<Integer, LogFormat> formats = new TreeMap<>();
        for (StoredReplica replica : catalog.all()) {
            replica.enginesByLog()
                    .forEach((name, engine) -> ofEngine.apply(engine).ifPresent(format -> formats.put(name, format)));
        }
        return formats;
    }

    @Override
    public Optional<LogFormat> format(int name) {
        return ownerOf(name).map(replica -> replica.enginesByLog().get(name)).flatMap(ofEngine);
    }

    @Override
    public OptionalInt stored(int name) {
        return ownerOf(name)
                .map(replica -> replica.logs().get(name))
                .map(OptionalInt::of)
                .orElseGet(OptionalInt::empty);
    }

    @Override
    public int tag(int name) {
        return ownerOf(name).map(replica -> replica.lineage().tag()).orElse(0);
    }

    @Override
    public Map<Integer, List<Bytes>> listings() {
        return Map.of(SharedStorage.CATALOG, catalog.records());
    }

    @Override
    public Optional<LogGaps> gaps(int name) {
        return catalog.gaps(name);
    }

    @Override
    public String advice(int name) {
        return "start the other members of group "
                + groupOf(name)
                + ". If none has these data, name the group in removeGroups of this node's builder";
    }

    /**
     * Whether the log belongs to a generation that has not started yet. Such a log is not in use, but must keep its
     * records.
     */
    @Override
    public boolean isKept(int stored) {
        return catalog.all().stream()
                .filter(replica -> replica.logs().containsValue(stored))
                .anyMatch(replica -> isAhead(replica, stored));
    }

    private static boolean isAhead(StoredReplica replica, int stored) {
        int newest = Collections.max(replica.enginesByLog().keySet());
        return replica.logs().entrySet().stream().anyMatch(log -> log.getValue() == stored && log.getKey() > newest);
    }
}
