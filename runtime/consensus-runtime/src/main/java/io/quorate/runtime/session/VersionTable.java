package io.quorate.runtime.session;

import io.quorate.api.Bytes;
import io.quorate.api.NodeId;
import io.quorate.runtime.support.Fields;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.Collections;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * What the log says about the versions of a group's state machines.
 *
 * @param inUse the highest version that a command has required, and at least 1 once the table has begun. A member may
 *     roll back as far as this
 * @param announced the members' versions, without those that are 0
 */
record VersionTable(int inUse, SortedMap<NodeId, Integer> announced) {

    /** The version that is in use once the table has begun, and with it timers. */
    static final int FIRST = 1;

    static final VersionTable NONE = new VersionTable(0, Collections.emptySortedMap());

    /** The table in stored rows. */
    static VersionTable of(Map<Bytes, Bytes> rows) {
        Bytes row = rows.get(SessionRows.VERSIONS_KEY);
        return row == null ? NONE : Fields.read(row, in -> new VersionTable(in.readInt(), readVersions(in)));
    }

    /**
     * Whether an {@link ContextCommand.Announce} was applied. Until then, the group writes nothing that a build without
     * versions cannot read.
     */
    boolean hasBegun() {
        return inUse > 0;
    }

    int versionOf(NodeId member) {
        return announced.getOrDefault(member, 0);
    }

    VersionTable with(Map<NodeId, Integer> changes) {
        SortedMap<NodeId, Integer> next = new TreeMap<>(announced);
        next.putAll(changes);
        next.values().removeIf(version -> version == 0);
        return new VersionTable(Math.max(FIRST, inUse), next);
    }

    VersionTable using(int version) {
        return new VersionTable(version, announced);
    }

    Bytes encode() {
        return Fields.write(out -> {
            out.writeInt(inUse);
            write(out, announced);
        });
    }

    static void write(DataOutputStream out, SortedMap<NodeId, Integer> versions) throws IOException {
        out.writeInt(versions.size());
        for (Map.Entry<NodeId, Integer> member : versions.entrySet()) {
            out.writeShort(member.getKey().value());
            out.writeInt(member.getValue());
        }
    }

    static SortedMap<NodeId, Integer> readVersions(DataInputStream in) throws IOException {
        SortedMap<NodeId, Integer> versions = new TreeMap<>();
        for (int left = Fields.count(in); left > 0; left--) {
            versions.put(NodeId.of(in.readUnsignedShort()), in.readInt());
        }
        return versions;
    }
}
