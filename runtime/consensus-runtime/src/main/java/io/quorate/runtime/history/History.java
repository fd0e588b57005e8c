package io.quorate.runtime.history;

import io.quorate.api.Member;
import io.quorate.api.Membership;
import io.quorate.api.NodeId;
import io.quorate.runtime.support.Fields;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * The identity of a history: the storages with which it began.
 *
 * <p>Founders need no agreement on it. Two majorities of one member list have a node in common, so two foundings either
 * share that node's storage, and are one, or know it by different storages, and are two.
 *
 * @param id the lowest incarnation among the storages at the founding; it names the history for people, and in calls
 *     between nodes
 * @param founders the initial members; none for {@link Origin#SHARED}
 * @param beginning a hash of the snapshot that the founders began with; 0 if they were empty
 * @param settings the founders' {@link GroupSettings}
 * @param storages sorted, and only ever added to
 */
record History(
        Origin origin,
        UUID id,
        List<Member> founders,
        long beginning,
        GroupSettings settings,
        List<NodeStorage> storages) {

    /** How the storages were collected, which decides what they prove. */
    enum Origin {
        /** They are the first storages of the founders. */
        FOUNDED,

        /**
         * They worked together before the group had an identity. A node may have several, since it may have been
         * replaced.
         */
        INHERITED,

        /** They belong to nodes with many groups, which may also meet after they have begun. */
        SHARED
    }

    /** The storage of a node. */
    record NodeStorage(NodeId node, UUID incarnation) {
        private static final Comparator<NodeStorage> ORDER =
                Comparator.comparing(NodeStorage::node).thenComparing(NodeStorage::incarnation);

        void writeTo(DataOutputStream out) throws IOException {
            out.writeInt(node.value());
            Fields.uuid(out, incarnation);
        }

        static NodeStorage readFrom(DataInputStream in) throws IOException {
            return new NodeStorage(NodeId.of(in.readInt()), Fields.uuid(in));
        }
    }

    History {
        founders = origin == Origin.SHARED
                ? List.of()
                : Membership.initial(founders).members();
        storages = storages.stream().distinct().sorted(NodeStorage.ORDER).toList();
    }

    static History of(Origin origin, List<Member> founders, long beginning, Collection<NodeStorage> first) {
        UUID id = Collections.min(first.stream().map(NodeStorage::incarnation).toList());
        return new History(origin, id, founders, beginning, GroupSettings.NONE, List.copyOf(first));
    }

    History with(GroupSettings ofFounders) {
        return new History(origin, id, founders, beginning, ofFounders, storages);
    }

    /** This history with corrected founders. Those of an inherited one are only a guess. */
    History withFounders(List<Member> corrected) {
        return new History(origin, id, corrected, beginning, settings, storages);
    }

    /** The voters among the founders whose storage is unknown. */
    List<NodeId> unmetVoters() {
        return voters().stream()
                .filter(voter -> incarnationsOf(voter).isEmpty())
                .toList();
    }

    /** The voters among the founders. */
    List<NodeId> voters() {
        return founders.stream().filter(Member::isVoter).map(Member::id).toList();
    }

    boolean isSameAs(History other) {
        if (origin == Origin.SHARED || other.origin == Origin.SHARED) {
            return origin == other.origin && !contradicts(other);
        }
        boolean areFounded = origin == Origin.FOUNDED && other.origin == Origin.FOUNDED;
        return !Collections.disjoint(storages, other.storages)
                && !contradicts(other)
                && !other.contradicts(this)
                && (!areFounded || (voters().equals(other.voters()) && settings.equals(other.settings)));
    }

    /** Whether this history knows otherwise a storage that {@code other} has as a node's first. */
    private boolean contradicts(History other) {
        return other.origin != Origin.INHERITED && other.storages.stream().anyMatch(this::knowsOtherwise);
    }

    /** Whether this history knows the storage's node, but only by other storages. */
    boolean knowsOtherwise(NodeStorage storage) {
        List<UUID> known = incarnationsOf(storage.node());
        return !known.isEmpty() && !known.contains(storage.incarnation());
    }

    /** Whether a node of this history may have this ID, now or before a merge. */
    boolean hasId(String text) {
        return storages.stream()
                .anyMatch(storage -> storage.incarnation().toString().equals(text));
    }

    /** The ID, and then all others for which {@link #hasId} holds. */
    List<String> ids() {
        return Stream.concat(Stream.of(id), storages.stream().map(NodeStorage::incarnation))
                .distinct()
                .map(UUID::toString)
                .toList();
    }

    List<UUID> incarnationsOf(NodeId node) {
        return storages.stream()
                .filter(storage -> storage.node().equals(node))
                .map(NodeStorage::incarnation)
                .toList();
    }

    /** This history with the first storage of a node that joins it, if that is part of it. */
    History joinedBy(NodeStorage storage) {
        boolean counts = origin != Origin.FOUNDED || voters().contains(storage.node());
        return counts ? with(origin, id, List.of(storage)) : this;
    }

    /** This history with what a peer knows of it. */
    History mergedWith(History same) {
        return with(
                origin == same.origin ? origin : Origin.INHERITED,
                id.compareTo(same.id) <= 0 ? id : same.id,
                same.storages);
    }

    private History with(Origin newOrigin, UUID newId, List<NodeStorage> more) {
        List<NodeStorage> all = Stream.concat(storages.stream(), more.stream()).toList();
        return new History(newOrigin, newId, founders, beginning, settings, all);
    }

    void writeTo(DataOutputStream out) throws IOException {
        out.writeUTF(origin.name());
        Fields.uuid(out, id);
        Fields.members(out, founders);
        out.writeLong(beginning);
        out.writeUTF(settings.text());
        out.writeInt(storages.size());
        for (NodeStorage storage : storages) {
            storage.writeTo(out);
        }
    }

    static History readFrom(DataInputStream in) throws IOException {
        Origin origin = Origin.valueOf(in.readUTF());
        UUID id = Fields.uuid(in);
        List<Member> founders = Fields.members(in);
        long beginning = in.readLong();
        GroupSettings settings = new GroupSettings(in.readUTF());
        List<NodeStorage> storages = new ArrayList<>();
        for (int left = Fields.count(in); left > 0; left--) {
            storages.add(NodeStorage.readFrom(in));
        }
        return new History(origin, id, founders, beginning, settings, storages);
    }
}
