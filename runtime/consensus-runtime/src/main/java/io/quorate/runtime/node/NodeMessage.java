package io.quorate.runtime.node;

import io.quorate.api.Bytes;
import io.quorate.api.Member;
import io.quorate.api.Membership;
import io.quorate.api.MembershipChange;
import io.quorate.api.ReplicaNode;
import io.quorate.runtime.support.Fields;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** A message between nodes that belongs to no group's engine. Its type travels as the {@link #kind} of the envelope. */
sealed interface NodeMessage {

    /**
     * What this build understands. It travels as the generation of each envelope. Release 0.6.0 sends 1, and a node of
     * version 2 takes {@link Added}.
     */
    int VERSION = 2;

    int kind();

    void writeTo(DataOutputStream out) throws IOException;

    /**
     * Shows that the sender is up.
     *
     * @param boot the ID of the sender's boot
     * @param leading how many groups the sender leads; -1 if it takes no part in leader balancing
     * @param lagging groups whose state machine at the sender is too far behind to lead
     * @param released groups that the sender has stopped leading, so that the receiver's sleeping replicas must no
     *     longer treat it as their leader
     */
    record Heartbeat(long boot, int leading, List<Integer> lagging, List<Integer> released) implements NodeMessage {
        @Override
        public int kind() {
            return 0;
        }

        @Override
        public void writeTo(DataOutputStream out) throws IOException {
            out.writeLong(boot);
            out.writeInt(leading);
            writeGroups(out, lagging);
            writeGroups(out, released);
        }

        private static void writeGroups(DataOutputStream out, List<Integer> groups) throws IOException {
            out.writeInt(groups.size());
            for (int group : groups) {
                out.writeShort(group);
            }
        }

        static Heartbeat readFrom(DataInputStream in) throws IOException {
            return new Heartbeat(in.readLong(), in.readInt(), readGroups(in), readGroups(in));
        }

        private static List<Integer> readGroups(DataInputStream in) throws IOException {
            int count = in.readInt();
            if (count < 0 || count > ReplicaNode.GROUP_MAX + 1) {
                throw new IllegalArgumentException("a list of " + count + " groups");
            }
            List<Integer> groups = new ArrayList<>();
            for (int left = count; left > 0; left--) {
                groups.add(in.readUnsignedShort());
            }
            return groups;
        }
    }

    /**
     * Asks a group's leader to make the sender a learner. The ID pairs the response with this request.
     *
     * @param stored the lineage of the replica that the sender already stores under this group number;
     *     {@link Lineage#NONE} if it has no replica
     */
    record Join(int group, long id, Lineage stored, Member learner) implements NodeMessage {
        @Override
        public int kind() {
            return 1;
        }

        @Override
        public void writeTo(DataOutputStream out) throws IOException {
            out.writeInt(group);
            out.writeLong(id);
            stored.writeTo(out);
            Fields.members(out, List.of(learner));
        }
    }

    /**
     * Grants a {@link Join} or a {@link Change}.
     *
     * @param position the position of a no-op that was decided after the request had taken effect
     */
    record Granted(long id, Lineage lineage, Founding founding, long position) implements NodeMessage {
        @Override
        public int kind() {
            return 2;
        }

        @Override
        public void writeTo(DataOutputStream out) throws IOException {
            out.writeLong(id);
            lineage.writeTo(out);
            founding.writeTo(out);
            out.writeLong(position);
        }
    }

    /** Refuses a {@link Join} or a {@link Change}. */
    record Refused(long id, String reason) implements NodeMessage {
        @Override
        public int kind() {
            return 3;
        }

        @Override
        public void writeTo(DataOutputStream out) throws IOException {
            out.writeLong(id);
            out.writeUTF(reason);
        }
    }

    /** Asks a group's leader to change the members. */
    record Change(int group, long id, Lineage lineage, MembershipChange change) implements NodeMessage {
        @Override
        public int kind() {
            return 4;
        }

        @Override
        public void writeTo(DataOutputStream out) throws IOException {
            out.writeInt(group);
            out.writeLong(id);
            lineage.writeTo(out);
            out.writeLong(change.expectedVersion());
            Fields.members(out, change.members());
            out.writeBoolean(change.forced());
        }
    }

    /** Refuses a {@link Change} that expects an older version of the members. */
    record Stale(long id, long expectedVersion, long version) implements NodeMessage {
        @Override
        public int kind() {
            return 5;
        }

        @Override
        public void writeTo(DataOutputStream out) throws IOException {
            out.writeLong(id);
            out.writeLong(expectedVersion);
            out.writeLong(version);
        }
    }

    /**
     * Asks a group's leader for the members.
     *
     * @param stored as for {@link Join}; a leader of another lineage does not answer
     */
    record Ask(int group, long id, Lineage stored) implements NodeMessage {
        @Override
        public int kind() {
            return 6;
        }

        @Override
        public void writeTo(DataOutputStream out) throws IOException {
            out.writeInt(group);
            out.writeLong(id);
            stored.writeTo(out);
        }
    }

    /**
     * Answers an {@link Ask}.
     *
     * @param position that of a no-op that was decided under these members, after the request
     */
    record Members(long id, Lineage lineage, Membership members, long position) implements NodeMessage {
        @Override
        public int kind() {
            return 7;
        }

        @Override
        public void writeTo(DataOutputStream out) throws IOException {
            out.writeLong(id);
            lineage.writeTo(out);
            out.writeLong(members.version());
            Fields.members(out, members.members());
            out.writeLong(position);
        }
    }

    /** Names the sender's {@link PendingRestores}. It is repeated while there are any. */
    record Restoring(List<Integer> groups) implements NodeMessage {
        @Override
        public int kind() {
            return 8;
        }

        @Override
        public void writeTo(DataOutputStream out) throws IOException {
            Heartbeat.writeGroups(out, groups);
        }
    }

    /** Tells the sender of an {@link Ask} that this node does not store the group. */
    record Absent(long id) implements NodeMessage {
        @Override
        public int kind() {
            return 9;
        }

        @Override
        public void writeTo(DataOutputStream out) throws IOException {
            out.writeLong(id);
        }
    }

    /** The sender's wall clock, for all its groups. */
    record Clock(long millis) implements NodeMessage {
        @Override
        public int kind() {
            return 10;
        }

        @Override
        public void writeTo(DataOutputStream out) throws IOException {
            out.writeLong(millis);
        }
    }

    /** Names groups that the sender stores, in a {@link Rollcall}. */
    record Added(List<Entry> entries, boolean wantsReply) implements NodeMessage {

        /**
         * One of the sender's replicas.
         *
         * @param hasMet see {@link StoredReplica#hasMet}
         */
        record Entry(int group, Lineage lineage, boolean hasMet) {}

        @Override
        public int kind() {
            return 11;
        }

        @Override
        public void writeTo(DataOutputStream out) throws IOException {
            out.writeInt(entries.size());
            for (Entry entry : entries) {
                out.writeShort(entry.group);
                entry.lineage.writeTo(out);
                out.writeBoolean(entry.hasMet);
            }
            out.writeBoolean(wantsReply);
        }

        static Added readFrom(DataInputStream in) throws IOException {
            List<Entry> entries = new ArrayList<>();
            for (int left = Fields.count(in); left > 0; left--) {
                entries.add(new Entry(in.readUnsignedShort(), Lineage.readFrom(in), in.readBoolean()));
            }
            return new Added(entries, in.readBoolean());
        }
    }

    /** @throws IllegalArgumentException if the kind is unknown or the payload is malformed */
    static NodeMessage decode(int kind, Bytes payload) {
        return Fields.read(payload, in -> switch (kind) {
            case 0 -> Heartbeat.readFrom(in);
            case 1 ->
                new Join(
                        in.readInt(),
                        in.readLong(),
                        Lineage.readFrom(in),
                        Fields.members(in).stream()
                                .findFirst()
                                .orElseThrow(() -> new IllegalArgumentException("no learner")));
            case 2 -> new Granted(in.readLong(), Lineage.readFrom(in), Founding.readFrom(in), in.readLong());
            case 3 -> new Refused(in.readLong(), in.readUTF());
            case 4 ->
                new Change(
                        in.readInt(),
                        in.readLong(),
                        Lineage.readFrom(in),
                        new MembershipChange(in.readLong(), Fields.members(in), in.readBoolean()));
            case 5 -> new Stale(in.readLong(), in.readLong(), in.readLong());
            case 6 -> new Ask(in.readInt(), in.readLong(), Lineage.readFrom(in));
            case 7 ->
                new Members(
                        in.readLong(),
                        Lineage.readFrom(in),
                        new Membership(in.readLong(), Fields.members(in)),
                        in.readLong());
            case 8 -> new Restoring(Heartbeat.readGroups(in));
            case 9 -> new Absent(in.readLong());
            case 10 -> new Clock(in.readLong());
            case 11 -> Added.readFrom(in);
            default -> throw new IllegalArgumentException("kind " + kind);
        });
    }
}
