package io.quorate.runtime.node;

import io.quorate.api.Bytes;
import io.quorate.api.ConsensusError;
import io.quorate.api.LogListener;
import io.quorate.api.ReplicaLog;
import io.quorate.runtime.Invariant;
import io.quorate.runtime.repair.LogGaps;
import io.quorate.runtime.storage.SharedStorage;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/**
 * The list of a node's groups, with their metadata records. It is stored as a log in the shared storage, so the same
 * disk syncs cover its changes and the groups' records. Thread-safe.
 *
 * <p>Invariant: a change is durable before any record that a group appends later. So a caller must {@link #awaitDurable
 * wait} for a change only if something other than such a record depends on it.
 */
final class GroupCatalog {

    /** The log is rewritten once it has more records than twice the number of entries, plus this many. */
    private static final int SPARE_RECORDS = 64;

    private final SharedStorage storage;
    private final CatalogContents contents = new CatalogContents();
    private final ReplicaLog log;

    /** The LSN of the first record of the catalog's latest rewrite; {@link #rewrittenTo} is that of its last. */
    private long rewrittenFrom;

    private long rewrittenTo;

    /** The logs that no entry refers to any more. They are freed once that change is durable. */
    private final Set<Integer> dropped = new ConcurrentSkipListSet<>();

    /** Reads the catalog, and frees the logs that a crash has left without an entry. */
    GroupCatalog(SharedStorage storage, Consumer<ConsensusError> onFailure) {
        this.storage = storage;
        this.log = storage.storage().openLog(SharedStorage.CATALOG, new LogListener() {
            @Override
            public void durable(long lsn) {
                releaseRewritten(lsn);
            }

            @Override
            public void failed(ConsensusError error) {
                onFailure.accept(error);
            }
        });
        log.replay((lsn, record) -> contents.apply(record));
        rewrittenFrom = log.firstLsn();
        storage.retainOnly(contents.all().stream()
                .flatMap(replica -> replica.logs().values().stream())
                .collect(Collectors.toSet()));
    }

    /** The node's groups as the catalog currently lists them. Callers must not change the result. */
    CatalogContents contents() {
        return contents;
    }

    /** @throws ConsensusException with {@link ConsensusError.Invalid} if the node does not store the group */
    StoredReplica get(int group) {
        StoredReplica replica = contents.get(group);
        if (replica == null) {
            throw new ConsensusError.Invalid("this node does not store group " + group + "; add it, or join it")
                    .asException();
        }
        return replica;
    }

    synchronized Lineage nextLineage(int group, long founders) {
        return contents.next(group, founders);
    }

    synchronized boolean hasHad(int group) {
        return contents.hasHad(group);
    }

    /** Stores a new replica with an empty log. */
    void add(int group, Lineage lineage, boolean hasMet, long joinedAt, Founding founding) {
        Invariant.check(CatalogLogs.groupOf(group) == group && group >= 0, "group number %d is out of range", group);
        Invariant.check(hasMet || joinedAt == 0, "group %d has joined, but its lineage is not final", group);
        int first = storage.allocate(founding.engine());
        Invariant.check(!dropped.contains(first), "group %d gets log %d, which is about to be freed", group, first);
        Map<Integer, Integer> logs = Map.of(group, first);
        synchronized (this) {
            Invariant.check(contents.get(group) == null, "group %d is added twice", group);
            append(CatalogContents.put(new StoredReplica(group, lineage, hasMet, joinedAt, founding, logs, Map.of())));
        }
    }

    synchronized void update(int group, UnaryOperator<StoredReplica> change) {
        StoredReplica before = get(group);
        StoredReplica after = change.apply(before);
        if (!after.equals(before)) {
            checkUpdate(before, after);
            append(CatalogContents.put(after));
        }
    }

    private static void checkUpdate(StoredReplica before, StoredReplica after) {
        int group = before.group();
        Invariant.check(after.group() == group, "the entry of group %d is stored as group %d", group, after.group());
        Invariant.check(
                after.lineage().founders() == before.lineage().founders(),
                "group %d changes its initial members",
                group);
        Invariant.check(
                after.founding().engine().equals(before.founding().engine()),
                "group %d changes its first engine",
                group);
        Invariant.check(after.hasMet() || !before.hasMet(), "group %d forgets that it has received a message", group);
        Invariant.check(
                after.joinedAt() == before.joinedAt() || after.joinedAt() == 0,
                "group %d has joined at %d, and now at %d",
                group,
                before.joinedAt(),
                after.joinedAt());
    }

    /** Removes a closed group durably if it is stored, and then frees its logs. After a failure, call it again. */
    void remove(int group) {
        synchronized (this) {
            StoredReplica removed = contents.get(group);
            if (removed != null) {
                append(CatalogContents.remove(group, removed.lineage()));
                Invariant.check(contents.get(group) == null, "group %d is still listed after its removal", group);
                dropped.addAll(removed.logs().values());
            }
        }
        freeDropped();
    }

    /** Durably removes one closed log from a group's entry, and then frees that log. After a failure, call it again. */
    void removeLog(int group, int name) {
        synchronized (this) {
            Integer stored = get(group).logs().get(name);
            if (stored != null) {
                update(group, replica -> replica.withoutLog(name));
                dropped.add(stored);
            }
        }
        freeDropped();
    }

    /**
     * Ends the repair of a log: it then consists of the records in {@code repaired}. After a crash, it has either all
     * its old records or all these. Blocks.
     */
    void closeGaps(int name, int stored, LogGaps repaired) {
        synchronized (this) {
            append(CatalogContents.putGaps(name, repaired));
        }
        awaitDurable();
        storage.releaseDurably(stored, repaired.firstLsn());
        long last;
        synchronized (this) {
            append(CatalogContents.removeGaps(name));
            // Earlier releases can open the storage again once it has no record of gaps.
            last = log.lastLsn();
            rewriteAfter(last);
        }
        awaitDurable();
        storage.releaseDurably(SharedStorage.CATALOG, last + 1);
    }

    private void freeDropped() {
        List<Integer> logs = List.copyOf(dropped);
        awaitDurable();
        for (int each : logs) {
            Invariant.check(each != SharedStorage.CATALOG, "the catalog's own log is about to be freed");
            if (dropped.remove(each)) {
                storage.destroy(each);
            }
        }
    }

    /** Blocks until all changes so far are durable. */
    void awaitDurable() {
        storage.awaitDurable(SharedStorage.CATALOG);
    }

    private void append(Bytes record) {
        long lsn = log.append(List.of(record));
        contents.apply(record);
        if (lsn - rewrittenFrom > 2L * contents.size() + SPARE_RECORDS) {
            rewriteAfter(lsn);
        }
    }

    private void rewriteAfter(long lsn) {
        rewrittenFrom = lsn + 1;
        rewrittenTo = log.append(contents.records());
        Invariant.check(
                rewrittenTo - lsn == contents.size(),
                "the catalog has %d entries, and is rewritten with %d records",
                contents.size(),
                rewrittenTo - lsn);
    }

    private synchronized void releaseRewritten(long durableLsn) {
        if (rewrittenTo > 0 && durableLsn >= rewrittenTo) {
            log.release(rewrittenFrom);
            rewrittenTo = 0;
        }
    }
}
