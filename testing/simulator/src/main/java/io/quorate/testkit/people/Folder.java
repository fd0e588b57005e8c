package io.quorate.testkit.people;

import io.quorate.api.NodeId;
import io.quorate.testkit.sim.SimDisk;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** What the simulator knows about a data folder, and the node that runs on it does not. */
final class Folder {

    private Lineage lineage;
    private final Set<Integer> boots = new TreeSet<>();

    /** The boots that were still running when this folder was copied from theirs. */
    private final Set<Integer> cutShort = new TreeSet<>();

    private @Nullable NodeId owner;
    private boolean isReplacement;

    /** Whether a rejoin has begun to delete the files. */
    private boolean isBeingCleared;

    /** The rejoin that writes this folder, until the node has started on the result. */
    private @Nullable Rejoining rejoin;

    /**
     * A rejoin into a lineage.
     *
     * @param earlier the node's boots until it got its join point
     * @param floor what the lineage had acknowledged before the node asked for that
     */
    record Rejoining(Lineage into, List<Boot> earlier, Lineage.Acknowledged floor) {}

    /** The files of a folder that is in no machine, with what is known about them. */
    record Copy(Folder folder, SimDisk.Image files) {
        static Copy empty() {
            return new Copy(new Folder(Lineage.empty()), SimDisk.Image.EMPTY);
        }
    }

    Folder(Lineage lineage) {
        this.lineage = lineage;
    }

    /** An empty folder, into which a rejoin writes. */
    static Folder takenBy(Rejoining rejoin) {
        Folder folder = new Folder(Lineage.empty());
        folder.rejoin = rejoin;
        return folder;
    }

    void beginClearing() {
        isBeingCleared = true;
    }

    boolean isBeingCleared() {
        return isBeingCleared;
    }

    boolean isRejoining() {
        return rejoin != null && !isReplacement;
    }

    /** This folder once its rejoin is complete: it stands in for all earlier boots of its node. */
    Folder rejoined() {
        Rejoining done = Objects.requireNonNull(rejoin);
        Folder folder = copyInto(done.into());
        done.earlier().forEach(boot -> folder.boots.add(boot.serial()));
        folder.isReplacement = true;
        return folder;
    }

    /** What the folder must contain, if it is the result of a rejoin that has not run yet. */
    Optional<Lineage.Acknowledged> uncheckedRejoin() {
        return Optional.ofNullable(rejoin).filter(any -> isReplacement).map(Rejoining::floor);
    }

    void onRejoinChecked() {
        rejoin = isReplacement ? null : rejoin;
    }

    Folder copy() {
        return copyInto(lineage);
    }

    Folder copyInto(Lineage other) {
        Folder copy = new Folder(other);
        copy.boots.addAll(boots);
        copy.cutShort.addAll(cutShort);
        copy.owner = owner;
        copy.isReplacement = isReplacement;
        copy.isBeingCleared = isBeingCleared;
        copy.rejoin = rejoin;
        return copy;
    }

    /** A copy that lacks what {@code running} has yet to write. */
    Folder copyDuring(Boot running) {
        Folder copy = copy();
        copy.cutShort.add(running.serial());
        return copy;
    }

    Boot open(int serial, NodeId node, UUID id) {
        Boot boot = new Boot(serial, node, id, Set.copyOf(boots));
        if (!isOfAnother(node)) {
            boots.add(serial);
        }
        return boot;
    }

    /** Notes that the folder has a storage of this node. */
    void belongTo(NodeId node) {
        owner = node;
    }

    boolean isOfAnother(NodeId node) {
        return owner != null && !owner.equals(node);
    }

    Lineage lineage() {
        return lineage.current();
    }

    /** Parts the folder from its copies, which may have joined a history, when it founds alone. */
    void beginOwnLineage() {
        lineage = Lineage.empty();
    }

    boolean isCopyOfRunningNode() {
        return !cutShort.isEmpty();
    }

    boolean isReplacement() {
        return isReplacement;
    }

    boolean remembers(Boot boot) {
        return boots.contains(boot.serial());
    }

    boolean hasAllOf(Boot boot) {
        return remembers(boot) && !cutShort.contains(boot.serial());
    }

    void standInFor(Boot boot) {
        boots.add(boot.serial());
        cutShort.remove(boot.serial());
    }

    /** Whether the folder has all that {@code node} has told the other nodes of a lineage. */
    boolean isCurrent(NodeId node, Lineage of) {
        return of.latestBoots(node).stream().allMatch(this::hasAllOf);
    }
}
