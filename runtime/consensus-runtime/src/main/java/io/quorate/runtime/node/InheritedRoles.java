package io.quorate.runtime.node;

import io.quorate.api.Bytes;
import io.quorate.api.Member;
import io.quorate.api.NodeId;
import io.quorate.api.Storage;
import io.quorate.runtime.support.Fields;
import io.quorate.support.ReservedGroups;
import java.io.DataInputStream;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The role that this node is to take over from a lost one, for each group whose {@link GroupTakeover} has begun and not
 * ended. The group no longer tells once the lost node has left it. For one thread.
 *
 * <p>It is a metadata record of the storage, which has for each group its number (2 bytes), its {@link Lineage} (12
 * bytes), the lost node's ID (2 bytes), and whether the role is that of a voter (1 byte).
 */
final class InheritedRoles {
    private static final int NOTE = ReservedGroups.HOSTED_NODES;

    /** The role that a lost node had in one life of a group. */
    record Place(Lineage lineage, NodeId lost, Member.Role role) {}

    private final Storage storage;
    private final Map<Integer, Place> roles;

    /** Empty at first: a record whose write has failed may be readable, and still get lost. */
    private Map<Integer, Place> durable = Map.of();

    InheritedRoles(Storage storage) {
        this.storage = storage;
        this.roles = Fields.read(storage.note(NOTE).orElse(Bytes.EMPTY), InheritedRoles::read);
    }

    /** What is durably stored for a group. That of a removed group with its number does not count. */
    Optional<Place> of(int group, Lineage lineage) {
        return Optional.ofNullable(durable.get(group)).filter(place -> place.lineage.equals(lineage));
    }

    void put(int group, Place place) {
        roles.put(group, place);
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

    static Bytes encode(Map<Integer, Place> roles) {
        return Fields.write(out -> {
            for (Map.Entry<Integer, Place> entry : roles.entrySet()) {
                out.writeShort(entry.getKey());
                entry.getValue().lineage.writeTo(out);
                out.writeShort(entry.getValue().lost.value());
                out.writeBoolean(entry.getValue().role == Member.Role.VOTER);
            }
        });
    }

    static Map<Integer, Place> read(DataInputStream in) throws IOException {
        Map<Integer, Place> roles = new TreeMap<>();
        while (in.available() > 0) {
            roles.put(
                    in.readUnsignedShort(),
                    new Place(
                            Lineage.readFrom(in),
                            NodeId.of(in.readUnsignedShort()),
                            in.readBoolean() ? Member.Role.VOTER : Member.Role.LEARNER));
        }
        return roles;
    }
}
