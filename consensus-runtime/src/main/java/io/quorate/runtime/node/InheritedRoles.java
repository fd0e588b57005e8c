package io.quorate.runtime.node;

import io.quorate.api.Bytes;
import io.quorate.api.Member;
import io.quorate.api.ReservedGroups;
import io.quorate.api.Storage;
import io.quorate.runtime.support.Fields;
import java.io.DataInputStream;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The role that this node is to take over from a lost one, for each group whose {@link
 * GroupTakeover} has begun and not ended. The group no longer tells once the lost node has left it.
 * For one thread.
 *
 * <p>It is a metadata record of the storage, which has for each group its number (2 bytes), and
 * whether the role is that of a voter (1 byte).
 */
final class InheritedRoles {
    private static final int NOTE = ReservedGroups.HOSTED_NODES;

    private final Storage storage;
    private final Map<Integer, Member.Role> roles;

    /** Empty at first: a record whose write has failed may be readable, and still get lost. */
    private Map<Integer, Member.Role> durable = Map.of();

    InheritedRoles(Storage storage) {
        this.storage = storage;
        this.roles = Fields.read(storage.note(NOTE).orElse(Bytes.EMPTY), InheritedRoles::read);
    }

    /** A group's role, as it is durably stored. */
    Optional<Member.Role> of(int group) {
        return Optional.ofNullable(durable.get(group));
    }

    void put(int group, Member.Role role) {
        roles.put(group, role);
    }

    void remove(int group) {
        roles.remove(group);
    }

    /** Makes the changes of all groups durable at once. Blocks. */
    void store() {
        if (!roles.equals(durable)) {
            storage.putNote(NOTE, encode(roles));
            durable = Map.copyOf(roles);
        }
    }

    static Bytes encode(Map<Integer, Member.Role> roles) {
        return Fields.write(
                out -> {
                    for (Map.Entry<Integer, Member.Role> entry : roles.entrySet()) {
                        out.writeShort(entry.getKey());
                        out.writeBoolean(entry.getValue() == Member.Role.VOTER);
                    }
                });
    }

    static Map<Integer, Member.Role> read(DataInputStream in) throws IOException {
        Map<Integer, Member.Role> roles = new TreeMap<>();
        while (in.available() > 0) {
            roles.put(
                    in.readUnsignedShort(),
                    in.readBoolean() ? Member.Role.VOTER : Member.Role.LEARNER);
        }
        return roles;
    }
}
