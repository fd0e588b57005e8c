package io.quorate.runtime.database;

import io.quorate.api.Bytes;
import io.quorate.runtime.support.Fields;

/**
 * The session row that names the group of a database. Replicas of one history write the same bytes, since an
 * application's digest may include its session rows.
 *
 * @param history tells the group from others with the same name and number
 */
record GroupMark(String cluster, int group, String history) {

    /** Releases without marks ignore this row, and keep it. */
    static final Bytes KEY = Bytes.wrap(new byte[] {'g'});

    Bytes encode() {
        return Fields.write(out -> {
            out.writeUTF(cluster);
            out.writeInt(group);
            out.writeUTF(history);
        });
    }

    /** Describes a stored mark for people. */
    static String describe(Bytes row) {
        try {
            return Fields.read(row, in -> new GroupMark(in.readUTF(), in.readInt(), in.readUTF()))
                    .toString();
        } catch (IllegalArgumentException e) {
            return "an unknown group";
        }
    }

    @Override
    public String toString() {
        return "group %d of cluster '%s' (history %s)".formatted(group, cluster, history);
    }
}
