package io.quorate.raft.core;

import io.quorate.api.Bytes;
import io.quorate.api.Member;
import io.quorate.api.Membership;
import io.quorate.api.NodeId;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/**
 * The members of the group, as set by one log entry. While the voters change, the configuration is joint: it has both
 * the new and the old members (§6).
 */
final class Configuration {

    private static final int MEMBERS_MAX = 1_024;
    private static final int ADDRESS_BYTES_MAX = 0xFFFF;

    private final long index;
    private final List<Member> members;
    private final List<Member> outgoing;
    private final Membership membership;
    private final JointQuorum quorum;

    /**
     * @param index the index of its entry, 0 for the group's initial configuration
     * @param members the members, or the new members if it is joint
     * @param outgoing the old members; empty if it is not joint
     * @throws IllegalArgumentException if these members contradict each other, or are too many for a record
     */
    Configuration(long index, List<Member> members, List<Member> outgoing) {
        requireEncodable(members);
        this.index = index;
        this.members = new Membership(index, members).members();
        this.outgoing = outgoing.isEmpty() ? List.of() : new Membership(index, outgoing).members();
        this.membership = union(index, this.members, this.outgoing);
        this.quorum = new JointQuorum(
                new Quorum(voters(this.members)), this.outgoing.isEmpty() ? null : new Quorum(voters(this.outgoing)));
    }

    private static void requireEncodable(List<Member> members) {
        if (members.size() > MEMBERS_MAX) {
            throw new IllegalArgumentException(members.size() + " members are more than " + MEMBERS_MAX);
        }
        for (Member member : members) {
            int bytes = Math.max(utf8(member.address()).length, utf8(member.clientAddress()).length);
            if (bytes > ADDRESS_BYTES_MAX) {
                throw new IllegalArgumentException("member " + member.id() + " has an address of " + bytes + " bytes");
            }
        }
    }

    private static Membership union(long index, List<Member> members, List<Member> outgoing) {
        List<Member> all = new ArrayList<>(members);
        for (Member old : outgoing) {
            int at = indexOf(all, old.id());
            if (at < 0) {
                all.add(old);
            } else if (old.isVoter() && !all.get(at).isVoter()) {
                Member now = all.get(at);
                all.set(at, new Member(now.id(), now.address(), now.clientAddress(), Member.Role.VOTER));
            }
        }
        return new Membership(index, all);
    }

    private static int indexOf(List<Member> members, NodeId id) {
        for (int i = 0; i < members.size(); i++) {
            if (members.get(i).id().equals(id)) {
                return i;
            }
        }
        return -1;
    }

    private static List<NodeId> voters(List<Member> members) {
        List<NodeId> voters = new ArrayList<>();
        for (Member member : members) {
            if (member.isVoter()) {
                voters.add(member.id());
            }
        }
        return voters;
    }

    long index() {
        return index;
    }

    /** The members, or the new members if it is joint. */
    List<Member> members() {
        return members;
    }

    boolean isJoint() {
        return !outgoing.isEmpty();
    }

    /** Old and new members together. A node votes if it is a voter in either. */
    Membership membership() {
        return membership;
    }

    /**
     * Returns the members, plus each node of {@code others} whose ID and address no member uses. If this node's log is
     * behind, its configuration may lack current members, and it must still be able to reply to those that its config
     * file lists.
     */
    Membership reachable(List<Member> others) {
        List<Member> all = new ArrayList<>(membership.members());
        for (Member other : others) {
            boolean free = all.stream()
                    .noneMatch(member ->
                            member.id().equals(other.id()) || member.address().equals(other.address()));
            if (free) {
                all.add(other);
            }
        }
        return new Membership(index, all);
    }

    /**
     * Whether every majority of this configuration has a member in common with every majority of the one before it
     * (§6).
     */
    boolean sharesMajoritiesWith(Configuration before) {
        Quorum incoming = quorum.incoming();
        return incoming.hasVotersOf(before.quorum.incoming())
                || (quorum.outgoing() != null && quorum.outgoing().hasVotersOf(before.quorum.incoming()));
    }

    JointQuorum quorum() {
        return quorum;
    }

    boolean contains(NodeId node) {
        return membership.contains(node);
    }

    boolean isVoter(NodeId node) {
        return membership.member(node).map(Member::isVoter).orElse(false);
    }

    /** Whether this configuration has exactly the same voters as the member list {@code others}. */
    boolean hasVotersOf(List<Member> others) {
        return voters(members).equals(voters(new Membership(0, others).members()));
    }

    Bytes encode() {
        int size = Long.BYTES + size(members) + size(outgoing);
        ByteBuffer out = ByteBuffer.allocate(size);
        out.putLong(index);
        put(out, members);
        put(out, outgoing);
        return Bytes.wrap(out.array());
    }

    private static int size(List<Member> members) {
        int size = Integer.BYTES;
        for (Member member : members) {
            size += Integer.BYTES + 1 + 2 * Short.BYTES;
            size += utf8(member.address()).length + utf8(member.clientAddress()).length;
        }
        return size;
    }

    private static byte[] utf8(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    private static void put(ByteBuffer out, List<Member> members) {
        out.putInt(members.size());
        for (Member member : members) {
            out.putInt(member.id().value()).put((byte) (member.isVoter() ? 1 : 0));
            put(out, member.address());
            put(out, member.clientAddress());
        }
    }

    private static void put(ByteBuffer out, String text) {
        byte[] bytes = utf8(text);
        out.putShort((short) bytes.length).put(bytes);
    }

    /**
     * Reads the bytes of {@link #encode}.
     *
     * @throws IllegalArgumentException if the bytes are not a configuration
     */
    static Configuration decode(Bytes bytes) {
        ByteBuffer in = bytes.asByteBuffer();
        try {
            long index = Records.number(in);
            List<Member> members = members(in);
            List<Member> outgoing = members(in);
            if (in.hasRemaining()) {
                throw new IllegalArgumentException(in.remaining() + " bytes too many");
            }
            return new Configuration(index, members, outgoing);
        } catch (BufferUnderflowException e) {
            throw new IllegalArgumentException("a configuration is cut short", e);
        }
    }

    private static List<Member> members(ByteBuffer in) {
        int count = in.getInt();
        if (count < 0 || count > MEMBERS_MAX) {
            throw new IllegalArgumentException(count + " members");
        }
        List<Member> members = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            NodeId id = NodeId.of(in.getInt());
            Member.Role role = in.get() == 1 ? Member.Role.VOTER : Member.Role.LEARNER;
            members.add(new Member(id, text(in), text(in), role));
        }
        return members;
    }

    private static String text(ByteBuffer in) {
        byte[] bytes = new byte[Short.toUnsignedInt(in.getShort())];
        in.get(bytes);
        return new String(bytes, StandardCharsets.UTF_8);
    }

    /** The members as an event reports them. */
    String text() {
        return (isJoint() ? "changing to voters " : "voters ")
                + membership.voters()
                + (membership.learners().isEmpty() ? "" : ", learners " + membership.learners());
    }

    @Override
    public String toString() {
        return index + ": " + membership.members() + (isJoint() ? ", joint" : "");
    }
}
