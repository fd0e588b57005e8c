package io.quorate.paxos.core;

import static io.quorate.runtime.Invariant.check;

import io.quorate.api.Bytes;
import io.quorate.api.Member;
import io.quorate.api.Membership;
import io.quorate.api.NodeId;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * The members of the group, and their quorums. It governs the slots after the one in which it was decided, up to and
 * including the slot of the next configuration.
 *
 * @param membership its version is the slot in which it was decided; 0 for the initial members of the group
 * @param previous the version of the previous configuration, under which this one was proposed
 * @param quorums the quorums among the voters
 */
public record Configuration(Membership membership, long previous, Quorums quorums) {

    private static final int MEMBERS_MAX = 1_024;

    /** The largest {@link #payload}. */
    static final int BYTES_MAX = 1 << 18;

    /** Chooses the quorum specification for a set of voters, in the syntax of the {@code quorum} setting. */
    @FunctionalInterface
    public interface QuorumRule {
        String among(List<NodeId> voters);
    }

    public Configuration {
        check(quorums.voters().equals(membership.voters()), "only members count: the quorums have other voters");
    }

    /**
     * Creates a configuration.
     *
     * @throws IllegalArgumentException if the members contradict each other or are too many, or the quorums do not fit
     *     them
     */
    public static Configuration of(long version, long previous, List<Member> members, String quorum) {
        Membership membership = new Membership(version, members);
        if (membership.members().size() > MEMBERS_MAX) {
            throw new IllegalArgumentException(members.size() + " members; at most " + MEMBERS_MAX);
        }
        Quorums quorums = Quorums.of(quorum, membership.voters());
        Configuration configuration = new Configuration(membership, previous, quorums);
        if (configuration.payload().size() > BYTES_MAX) {
            throw new IllegalArgumentException("members take more than " + BYTES_MAX + " bytes");
        }
        return configuration;
    }

    long version() {
        return membership.version();
    }

    /** The members, ordered by ID. */
    List<Member> members() {
        return membership.members();
    }

    boolean isVoter(NodeId node) {
        return quorums.bit(node) != 0;
    }

    boolean contains(NodeId node) {
        return membership.contains(node);
    }

    /** The voters among {@code nodes}, as a bit mask for {@link #quorums}. */
    long mask(Set<NodeId> nodes) {
        long mask = 0;
        for (NodeId node : nodes) {
            mask |= quorums.bit(node);
        }
        return mask;
    }

    /** Encodes everything but the version, which is the number of the slot that holds the configuration. */
    public Bytes payload() {
        byte[] quorum = utf8(quorums.name());
        int size = Long.BYTES + Short.BYTES + quorum.length + Integer.BYTES;
        for (Member member : members()) {
            size += Integer.BYTES + 1 + 2 * Short.BYTES;
            size += utf8(member.address()).length + utf8(member.clientAddress()).length;
        }
        ByteBuffer out = ByteBuffer.allocate(size);
        out.putLong(previous);
        put(out, quorum);
        out.putInt(members().size());
        for (Member member : members()) {
            out.putInt(member.id().value()).put((byte) (member.isVoter() ? 1 : 0));
            put(out, utf8(member.address()));
            put(out, utf8(member.clientAddress()));
        }
        check(!out.hasRemaining(), "no members skipped: %d of %d bytes", out.position(), size);
        return Bytes.wrap(out.array());
    }

    public Value value() {
        return Value.of(Value.Kind.CONFIGURATION, payload());
    }

    private static byte[] utf8(String text) {
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        if (bytes.length > Short.MAX_VALUE) {
            throw new IllegalArgumentException("a text of " + bytes.length + " bytes");
        }
        return bytes;
    }

    private static void put(ByteBuffer out, byte[] text) {
        out.putShort((short) text.length).put(text);
    }

    /**
     * Reads a {@link #payload}.
     *
     * @throws IllegalArgumentException if it is not valid
     */
    public static Configuration decode(long version, Bytes payload) {
        if (payload.size() > BYTES_MAX) {
            throw new IllegalArgumentException("a configuration of " + payload.size() + " bytes");
        }
        ByteBuffer in = payload.asByteBuffer();
        try {
            long previous = in.getLong();
            String quorum = text(in);
            int count = in.getInt();
            if (count < 1 || count > MEMBERS_MAX) {
                throw new IllegalArgumentException("a configuration of " + count + " members");
            }
            List<Member> members = new ArrayList<>();
            for (int i = 0; i < count; i++) {
                NodeId id = NodeId.of(in.getInt());
                Member.Role role = in.get() == 1 ? Member.Role.VOTER : Member.Role.LEARNER;
                members.add(new Member(id, text(in), text(in), role));
            }
            if (in.hasRemaining()) {
                throw new IllegalArgumentException(in.remaining() + " bytes too many");
            }
            return of(version, previous, members, quorum);
        } catch (BufferUnderflowException e) {
            throw new IllegalArgumentException("a configuration is cut short", e);
        }
    }

    private static String text(ByteBuffer in) {
        int size = in.getShort();
        if (size < 0 || size > in.remaining()) {
            throw new IllegalArgumentException("a text of " + size + " bytes");
        }
        byte[] bytes = new byte[size];
        in.get(bytes);
        return new String(bytes, StandardCharsets.UTF_8);
    }

    /** A human-readable description. */
    String text() {
        StringBuilder text = new StringBuilder("voters ").append(quorums.voters());
        List<NodeId> learners = membership.learners();
        if (!learners.isEmpty()) {
            text.append(", learners ").append(learners);
        }
        return text.append(", quorum ").append(quorums.name()).toString();
    }
}
