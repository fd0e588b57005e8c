package io.quorate.runtime.node;

import io.quorate.api.Bytes;
import io.quorate.runtime.generation.StoredEngines;
import io.quorate.runtime.support.Fields;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * A node's entry for one group in its {@link GroupCatalog}.
 *
 * @param hasMet whether the replica has received a message, or has begun its group alone. Until then it may adopt a
 *     peer's later {@link Lineage#life}
 * @param joinedAt for a replica that has joined and not caught up yet, a position at which the group had made it a
 *     learner; otherwise 0
 * @param logs the storage's number for each log, by the number that the group uses
 * @param notes the group's metadata records
 */
record StoredReplica(
        int group,
        Lineage lineage,
        boolean hasMet,
        long joinedAt,
        Founding founding,
        Map<Integer, Integer> logs,
        Map<Integer, Bytes> notes) {
    StoredReplica {
        logs = Map.copyOf(logs);
        notes = Map.copyOf(notes);
    }

    StoredReplica havingMet(Lineage met) {
        return new StoredReplica(group, met, true, joinedAt, founding, logs, notes);
    }

    StoredReplica caughtUp() {
        return new StoredReplica(group, lineage, hasMet, 0, founding, logs, notes);
    }

    StoredReplica withSettings(Map<String, String> settings) {
        return new StoredReplica(
                group,
                lineage,
                hasMet,
                joinedAt,
                new Founding(founding.engine(), settings, founding.members()),
                logs,
                notes);
    }

    StoredReplica withLog(int name, int stored) {
        Map<Integer, Integer> changed = new HashMap<>(logs);
        changed.put(name, stored);
        return new StoredReplica(group, lineage, hasMet, joinedAt, founding, changed, notes);
    }

    StoredReplica withoutLog(int name) {
        Map<Integer, Integer> changed = new HashMap<>(logs);
        changed.remove(name);
        return new StoredReplica(group, lineage, hasMet, joinedAt, founding, changed, notes);
    }

    StoredReplica withNote(int key, Bytes note) {
        Map<Integer, Bytes> changed = new HashMap<>(notes);
        changed.put(key, note);
        return new StoredReplica(group, lineage, hasMet, joinedAt, founding, logs, changed);
    }

    /** The engine of each log in use. */
    Map<Integer, String> enginesByLog() {
        return StoredEngines.read(founding.engine(), key -> Optional.ofNullable(notes.get(key)), group)
                .byLog();
    }

    void writeTo(DataOutputStream out) throws IOException {
        out.writeInt(group);
        lineage.writeTo(out);
        out.writeBoolean(hasMet);
        out.writeLong(joinedAt);
        founding.writeTo(out);
        out.writeInt(logs.size());
        for (Map.Entry<Integer, Integer> log : new TreeMap<>(logs).entrySet()) {
            out.writeInt(log.getKey());
            out.writeInt(log.getValue());
        }
        out.writeInt(notes.size());
        for (Map.Entry<Integer, Bytes> note : new TreeMap<>(notes).entrySet()) {
            out.writeInt(note.getKey());
            Fields.bytes(out, note.getValue());
        }
    }

    static StoredReplica readFrom(DataInputStream in) throws IOException {
        int group = in.readInt();
        Lineage lineage = Lineage.readFrom(in);
        boolean hasMet = in.readBoolean();
        long joinedAt = in.readLong();
        Founding founding = Founding.readFrom(in);
        Map<Integer, Integer> logs = new HashMap<>();
        for (int left = Fields.count(in); left > 0; left--) {
            logs.put(in.readInt(), in.readInt());
        }
        Map<Integer, Bytes> notes = new HashMap<>();
        for (int left = Fields.count(in); left > 0; left--) {
            notes.put(in.readInt(), Fields.bytes(in));
        }
        return new StoredReplica(group, lineage, hasMet, joinedAt, founding, logs, notes);
    }
}
