package io.quorate.runtime.node;

import io.quorate.api.Bytes;
import io.quorate.api.ConsensusError;
import io.quorate.runtime.repair.LogGaps;
import io.quorate.runtime.support.Fields;
import java.io.DataInputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import org.jspecify.annotations.Nullable;

/**
 * The contents of a {@link GroupCatalog} in memory: the groups of a node, and the {@linkplain Lineage lineages} of
 * those that were removed. Any thread may look up a group; changes must not overlap.
 */
final class CatalogContents {
    private static final int REPLICA = 1;
    private static final int REMOVED = 2;
    private static final int LIFE = 3;
    private static final int GAPS = 4;
    private static final int REPAIRED = 5;

    private record Founded(int group, long founders) {}

    private final Map<Integer, StoredReplica> replicas = new ConcurrentHashMap<>();

    /** By the name of their log. */
    private final Map<Integer, LogGaps> gaps = new ConcurrentSkipListMap<>();

    /**
     * The {@link Lineage#life} of the last removed group, for each group number and hash of the initial members and
     * engine.
     */
    private final SortedMap<Founded, Integer> lives =
            new TreeMap<>(Comparator.comparingInt(Founded::group).thenComparingLong(Founded::founders));

    @Nullable
    StoredReplica get(int group) {
        return replicas.get(group);
    }

    Collection<StoredReplica> all() {
        return replicas.values();
    }

    Optional<LogGaps> gaps(int log) {
        return Optional.ofNullable(gaps.get(log));
    }

    /** The name of a group's first log that awaits its repair. */
    Optional<Integer> logWithGaps(int group) {
        return gaps.keySet().stream()
                .filter(log -> CatalogLogs.groupOf(log) == group)
                .findFirst();
    }

    /** Whether a group with this number is stored, or ever was. */
    boolean hasHad(int group) {
        return replicas.containsKey(group)
                || !lives.subMap(new Founded(group, Long.MIN_VALUE), new Founded(group + 1, Long.MIN_VALUE))
                        .isEmpty();
    }

    /** The number of records that {@link #records} returns. */
    int size() {
        return replicas.size() + lives.size() + gaps.size();
    }

    /**
     * The lineage for a new group. Its {@link Lineage#life} is one more than that of the last removed group with the
     * same number and {@code founders} (the hash of the initial members and engine), or 1 if there was none.
     */
    Lineage next(int group, long founders) {
        return new Lineage(founders, lives.getOrDefault(new Founded(group, founders), 0) + 1);
    }

    /** The log record that adds a group's replica to the catalog, or replaces it. */
    static Bytes put(StoredReplica replica) {
        return Fields.write(out -> {
            out.writeByte(REPLICA);
            replica.writeTo(out);
        });
    }

    /**
     * The log record that removes {@code group} from the catalog. It also stores {@code over}, the {@link Lineage} of
     * the removed group, as ended.
     */
    static Bytes remove(int group, Lineage over) {
        return life(REMOVED, group, over);
    }

    /** The log record that sets the gaps of a log. Builds that would run an engine on it refuse this record. */
    static Bytes putGaps(int log, LogGaps found) {
        return Fields.write(out -> {
            out.writeByte(GAPS);
            out.writeInt(log);
            out.writeLong(found.firstLsn());
            out.writeLong(found.lastLsn());
            Fields.bytes(out, found.lost());
        });
    }

    static Bytes removeGaps(int log) {
        return Fields.write(out -> {
            out.writeByte(REPAIRED);
            out.writeInt(log);
        });
    }

    private static Bytes life(int kind, int group, Lineage over) {
        return Fields.write(out -> {
            out.writeByte(kind);
            out.writeInt(group);
            over.writeTo(out);
        });
    }

    /**
     * The records that rebuild these contents, for rewriting the catalog's log. They rebuild the same contents even if
     * any suffix of the old log is replayed before them.
     */
    List<Bytes> records() {
        List<Bytes> records = new ArrayList<>();
        lives.forEach((founded, life) -> records.add(life(LIFE, founded.group, new Lineage(founded.founders, life))));
        new TreeMap<>(replicas).values().forEach(replica -> records.add(put(replica)));
        gaps.forEach((log, found) -> records.add(putGaps(log, found)));
        return records;
    }

    /** @throws ConsensusException with {@link ConsensusError.Mismatch} if a newer build has written the record */
    void apply(Bytes record) {
        Fields.read(record, in -> {
            int kind = in.readByte();
            switch (kind) {
                case REPLICA -> {
                    StoredReplica replica = StoredReplica.readFrom(in);
                    replicas.put(replica.group(), replica);
                }
                case REMOVED -> forget(readLife(in));
                case LIFE -> readLife(in);
                case GAPS -> gaps.put(in.readInt(), new LogGaps(in.readLong(), in.readLong(), Fields.bytes(in)));
                case REPAIRED -> gaps.remove(in.readInt());
                default ->
                    throw new ConsensusError.Mismatch(
                                    "kind of record in the list of groups", "1 to " + REPAIRED, Integer.toString(kind))
                            .asException();
            }
            return kind;
        });
    }

    private void forget(int group) {
        replicas.remove(group);
        gaps.keySet().removeIf(log -> CatalogLogs.groupOf(log) == group);
    }

    private int readLife(DataInputStream in) throws IOException {
        int group = in.readInt();
        Lineage over = Lineage.readFrom(in);
        lives.merge(new Founded(group, over.founders()), over.life(), Math::max);
        return group;
    }
}
