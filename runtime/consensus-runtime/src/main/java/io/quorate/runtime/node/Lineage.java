package io.quorate.runtime.node;

import io.quorate.api.Member;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.UUID;
import java.util.stream.Collectors;

/**
 * Distinguishes a group from the earlier and later groups with the same number. Replicas exchange messages only within
 * one lineage, so a group that is added again never receives a message of the removed one.
 *
 * @param founders a hash of the group's initial members and initial engine
 * @param life a counter: 1 for the first group with this number and these founders, and one more each time the group is
 *     removed and added again
 */
record Lineage(long founders, int life) {
    static final Lineage NONE = new Lineage(0, 0);

    /** The hash of a group's first members and engine. Addresses are left out, since they may change. */
    static long hashOf(List<Member> members, String engine) {
        String text = engine
                + members.stream()
                        .map(member -> " " + member.id() + ":" + member.role())
                        .collect(Collectors.joining());
        UUID hash = UUID.nameUUIDFromBytes(text.getBytes(StandardCharsets.UTF_8));
        return hash.getMostSignificantBits() ^ hash.getLeastSignificantBits();
    }

    /** A non-negative hash of the founders and the life. */
    int tag() {
        return (Long.hashCode(founders) + life) & Integer.MAX_VALUE;
    }

    void writeTo(DataOutputStream out) throws IOException {
        out.writeLong(founders);
        out.writeInt(life);
    }

    static Lineage readFrom(DataInputStream in) throws IOException {
        return new Lineage(in.readLong(), in.readInt());
    }
}
