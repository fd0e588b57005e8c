package io.quorate.runtime.history;

import io.quorate.api.Bytes;
import io.quorate.api.ConsensusError;
import io.quorate.api.Member;
import io.quorate.api.Membership;
import io.quorate.api.NodeId;
import io.quorate.api.SnapshotInfo;
import io.quorate.api.Storage;
import io.quorate.runtime.history.History.NodeStorage;
import io.quorate.runtime.history.History.Origin;
import io.quorate.runtime.host.BootTokens;
import io.quorate.runtime.host.Incarnations;
import io.quorate.runtime.storage.DamagedStorage;
import io.quorate.support.ReservedGroups;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/** What a node's storage says about its history. One thread writes it; any thread may read. */
public final class HistoryStore {

    /** The key of the boot handshake's record on a node with many groups. */
    private static final Set<Integer> NODE_RECORD = Set.of(ReservedGroups.HOSTED_BOOTS);

    private final NodeStorage self;
    private final UUID boot;
    private final boolean hasManyGroups;
    private final boolean hasChangedEngine;
    private final boolean isRestored;
    private final Consumer<Bytes> write;
    private final IntFunction<Optional<Bytes>> notes;

    /** The storages of peers that the boot handshake has recorded. */
    private final List<NodeStorage> peers = new ArrayList<>();

    private final boolean isReplacement;

    /** Whether the boot handshake has let the group's engine send protocol messages. */
    private final boolean hasVoted;

    private final long beginning;
    private volatile HistoryRecord record;
    private volatile Supplier<Set<Integer>> followedLogs = Set::of;

    private HistoryStore(
            NodeStorage self,
            UUID opening,
            IntFunction<Optional<Bytes>> notes,
            Set<Integer> keys,
            LongSupplier beginning,
            boolean isRestored,
            Consumer<Bytes> write) {
        this.self = self;
        this.boot = BootTokens.of(opening);
        this.hasManyGroups = keys.equals(NODE_RECORD);
        this.isRestored = isRestored;
        this.write = write;
        this.notes = notes;
        this.record = HistoryRecord.read(notes);
        this.hasChangedEngine = keys.size() > 1 && !isRestored;
        List<Incarnations.Known> known =
                keys.stream().map(key -> Incarnations.known(notes.apply(key))).toList();
        known.forEach(each -> each.peers().forEach((node, id) -> peers.add(new NodeStorage(node, id))));
        this.isReplacement = known.stream().anyMatch(Incarnations.Known::isReplacement);
        this.hasVoted = !hasManyGroups && !isReplacement && known.stream().anyMatch(Incarnations.Known::isEstablished);
        boolean isNew = record.history().isEmpty() && peers.isEmpty() && !isReplacement;
        this.beginning = isNew ? beginning.getAsLong() : 0;
    }

    /**
     * The history in the open storage of one group.
     *
     * @param logs the numbers of the logs of the group's generations
     * @param mayBeRestored whether a snapshot in a storage without a history is the state to begin with, which all
     *     founders must have
     */
    public static HistoryStore ofGroup(NodeId node, Storage storage, Collection<Integer> logs, boolean mayBeRestored) {
        return of(node, storage, withFirst(logs), () -> mayBeRestored ? beginningIn(storage) : 0, false);
    }

    /**
     * As {@link #ofGroup}, for an application's storage that was restored and has not resumed.
     *
     * @param beginning identifies the restored state; not 0
     */
    public static HistoryStore ofRestored(NodeId node, Storage storage, Collection<Integer> logs, long beginning) {
        return of(node, storage, withFirst(logs), () -> beginning, true);
    }

    /** The history in the open storage of a node with many groups. */
    public static HistoryStore ofNode(NodeId node, Storage storage) {
        return of(node, storage, NODE_RECORD, () -> 0, false);
    }

    private static HistoryStore of(
            NodeId node, Storage storage, Set<Integer> keys, LongSupplier beginning, boolean isRestored) {
        return new HistoryStore(
                new NodeStorage(node, storage.incarnation()),
                storage.opening(),
                storage::note,
                keys,
                beginning,
                isRestored,
                note -> storage.putNote(HistoryRecord.KEY, note));
    }

    /**
     * As {@link #ofGroup}, for a storage that is being repaired. It keeps no change.
     *
     * @param opening an ID for this boot, which a damaged storage does not have
     */
    public static HistoryStore ofDamagedGroup(
            NodeId node, DamagedStorage storage, UUID opening, Collection<Integer> logs) {
        return new HistoryStore(
                new NodeStorage(node, storage.incarnation()),
                opening,
                storage::note,
                withFirst(logs),
                () -> 0,
                false,
                note -> {});
    }

    /** Adds the log of generation 0, whose metadata record outlasts it. */
    private static Set<Integer> withFirst(Collection<Integer> logs) {
        Set<Integer> all = new TreeSet<>(logs);
        all.add(0);
        return all;
    }

    /** The ID of the history in a storage; empty if it has none. */
    public static Optional<String> idIn(Storage storage) {
        return HistoryRecord.read(storage::note)
                .history()
                .map(history -> history.id().toString());
    }

    /** All IDs of the history in a storage; none if it has no history. */
    public static List<String> idsIn(Storage storage) {
        return HistoryRecord.read(storage::note).history().map(History::ids).orElse(List.of());
    }

    /** Lets a new storage join only the history with this ID, whose state it is given. */
    public static void reserveFor(String id, Storage storage) {
        storage.putNote(
                HistoryRecord.KEY,
                HistoryRecord.read(storage::note).awaiting(id).encode());
    }

    /** Whether two storages belong to different histories. False if either has none. */
    public static boolean areApart(Storage one, Storage other) {
        Optional<History> first = HistoryRecord.read(one::note).history();
        Optional<History> second = HistoryRecord.read(other::note).history();
        return first.isPresent() && second.isPresent() && !first.get().isSameAs(second.get());
    }

    private static long beginningIn(Storage storage) {
        return storage.snapshots(0).current().map(HistoryStore::beginningOf).orElse(0L);
    }

    /** Identifies the state in a snapshot that founders begin with; never 0. */
    public static long beginningOf(SnapshotInfo snapshot) {
        return (snapshot.position() * 31 + snapshot.crc32c()) | Long.MIN_VALUE;
    }

    /** Whether the storage neither belongs to a history, nor has been given a state. */
    public boolean isEmpty() {
        return history().isEmpty() && peers.isEmpty() && !hasVoted && !isReplacement && beginning == 0;
    }

    /** Whether the storage {@linkplain #isEmpty is empty}, and has not even heard of a history. */
    public boolean isUnused() {
        return isEmpty()
                && !hasChangedEngine
                && !record.isWarned()
                && record.awaited().isEmpty();
    }

    /** The ID of the history that knows this node by another storage, if the node has learned so. */
    public Optional<String> lostIn() {
        return record.lostIn();
    }

    /** The ID of the history whose state was being written into this storage, if that was interrupted. */
    public Optional<String> interruptedJoin() {
        return record.awaited().filter(id -> !isReplacement);
    }

    /** The ID of the history that the storage belongs to, or has been given a state of. */
    public Optional<String> id() {
        HistoryRecord present = record;
        return present.history().map(own -> own.id().toString()).or(present::awaited);
    }

    String restoredFrom() {
        return RestoredFrom.read(notes, 0);
    }

    NodeStorage self() {
        return self;
    }

    /** The token of this boot, which the node's transport must present. */
    public UUID boot() {
        return boot;
    }

    boolean hasManyGroups() {
        return hasManyGroups;
    }

    /** Whether the group has left its first engine, whose settings then no longer count. */
    boolean hasChangedEngine() {
        return hasChangedEngine;
    }

    /**
     * Whether the storage is an application's that was restored. It keeps its cluster's name, so it may meet the nodes
     * of the saved group.
     */
    public boolean isRestored() {
        return isRestored;
    }

    /** Whether the storage replaces a lost one, so that it may join a history but found none. */
    boolean isReplacement() {
        return isReplacement;
    }

    /** See {@link History#beginning}; 0 unless the storage has yet to get its history. */
    long beginning() {
        return beginning;
    }

    HistoryRecord record() {
        return record;
    }

    Optional<History> history() {
        return record.history();
    }

    /** Stores the record durably, and only then lets others see it. */
    void save(HistoryRecord changed) {
        if (!changed.equals(record)) {
            write.accept(changed.encode());
            record = changed;
        }
    }

    /**
     * Lets this node tell a wiped peer, before that joins the history, what the boot handshake would tell it
     * afterwards.
     *
     * @param logs returns the numbers of the logs of the group's present generations
     */
    public void followBoots(Supplier<Set<Integer>> logs) {
        followedLogs = logs;
    }

    /** Whether a {@linkplain #followBoots followed} handshake has recorded another storage for that node. */
    boolean hasMetOtherThan(NodeStorage storage) {
        return followedLogs.get().stream()
                .map(log -> Incarnations.known(notes.apply(log)).peers().get(storage.node()))
                .anyMatch(known -> known != null && !known.equals(storage.incarnation()));
    }

    /**
     * Refuses a founder's edited settings while its engine would take its quorums from them. They may let it decide
     * alone, which no peer could prevent.
     */
    void refuseEdited(GroupSettings settings) {
        boolean hasSeenChange = isReplacement || !record.lists().isEmpty();
        History own = history().orElse(null);
        if (own != null
                && !hasSeenChange
                && own.voters().size() > 1
                && own.voters().contains(self.node())
                && own.settings().contradict(settings)) {
            throw new ConsensusError.Invalid(("node %s is started with the setting %s, but its group began with %s;"
                                    + " put that back. It may be edited once this node has"
                                    + " seen a change of the members")
                            .formatted(self.node(), settings, own.settings()))
                    .asException();
        }
    }

    /** Gives a history to a storage that has run without one, as those of 0.3.0 have. */
    void inherit(List<Member> listed, GroupSettings settings) {
        Membership list = Membership.initial(listed);
        if (history().isPresent()) {
            history().filter(own -> own.origin() == Origin.INHERITED).ifPresent(own -> revise(own, list));
            return;
        }

        List<NodeStorage> first = new ArrayList<>(peers);
        // Shared histories can conflict, but must not over a node that is long gone.
        first.removeIf(peer -> hasManyGroups && !list.contains(peer.node()));
        first.add(self);
        if (first.size() > 1) {
            Origin origin = hasManyGroups ? Origin.SHARED : Origin.INHERITED;
            save(record.with(History.of(origin, listed, 0, first).with(settings)));
        } else if (hasVoted && settings.soleDecider(list.voters()).equals(Optional.of(self.node()))) {
            save(record.with(
                    History.of(Origin.FOUNDED, listed, beginning, first).with(settings)));
        } else if (hasVoted) {
            throw new ConsensusError.Invalid(("node %s has run without peers, and its list of members now has other"
                                    + " voters; start it once with only itself, and then"
                                    + " add the others by admin().add or"
                                    + " 'quorate cluster add'")
                            .formatted(self.node()))
                    .asException();
        }
    }

    /**
     * Adds the peers that an inherited history has met since, and lets the list take back voters that were never met:
     * it may have been lengthened along with the upgrade.
     */
    private void revise(History inherited, Membership list) {
        History revised = inherited;
        for (NodeStorage peer : peers) {
            revised = revised.joinedBy(peer);
        }
        List<NodeId> met = new ArrayList<>(revised.voters());
        met.removeAll(revised.unmetVoters());
        boolean isCorrected =
                met.equals(list.voters()) && !revised.unmetVoters().isEmpty();
        save(record.with(isCorrected ? revised.withFounders(list.members()) : revised));
    }
}
