package io.quorate.kv.resp.program.data;

import io.quorate.api.Bytes;
import io.quorate.kv.program.ProgramContext;
import io.quorate.kv.resp.program.wire.RespError;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * What client-side caching must know of one program call beyond its changed rows. All commands of a call have one
 * version, so a row shows neither who changed it, nor whether that was before or after a read. Nothing of this is
 * stored.
 */
public final class TouchedKeys {

    /** The writer of a key that several clients have changed, or one that has not named itself. */
    public static final long ANYBODY = 0;

    /** The keys that the commands of one tracking client have read and changed. */
    public record Recording(long writer, Set<Bytes> read, Set<Bytes> changed) {}

    /** Beyond this many changed keys, only those that a tracking client has read are kept. */
    private static final int CHANGES_MAX = 4_096;

    private final Budget budget;
    private final Map<Bytes, Event.Changed> changes = new LinkedHashMap<>();
    private final Set<Bytes> read = new HashSet<>();
    private @Nullable Recording recording;
    private boolean isReadOnly;
    private long recordedKeys;
    private long recordedBytes;

    TouchedKeys(Budget budget) {
        this.budget = budget;
    }

    /** Attributes the following commands to a tracking client. */
    public void beginRecording(long writer) {
        recording = new Recording(writer, new LinkedHashSet<>(), new LinkedHashSet<>());
    }

    public Recording endRecording() {
        Recording ended = recording;
        if (ended == null) {
            throw RespError.syntax();
        }
        recording = null;
        return ended;
    }

    /** Only the keys of read-only commands are tracked. */
    void beginCommand(Access access) {
        isReadOnly = access != Access.WRITE;
    }

    void onRead(Bytes key) {
        if (recording != null && isReadOnly) {
            add(recording.read(), key);
            read.add(key);
        }
    }

    private void add(Set<Bytes> recorded, Bytes key) {
        if (recorded.add(key)) {
            recordedBytes += key.size();
            // A key is in two sets, and its bytes are also in the report.
            budget.checkMemory(2 * ++recordedKeys, 2 * recordedBytes);
        }
    }

    void onChange(Bytes key) {
        long writer = ANYBODY;
        if (recording != null) {
            add(recording.changed(), key);
            writer = recording.writer();
        }
        Event.Changed earlier = changes.get(key);
        boolean isFull = changes.size() >= CHANGES_MAX;
        boolean isSole = earlier == null ? !isFull : earlier.writer() == writer;
        boolean followsRead = read.contains(key);
        if (earlier != null || !isFull || followsRead) {
            changes.put(key, new Event.Changed(key, isSole ? writer : ANYBODY, followsRead));
        }
    }

    /** Emits the changes that matter to a tracking client, at the end of the call. */
    public void announce(ProgramContext context) {
        for (Event.Changed change : changes.values()) {
            if (change.writer() != ANYBODY || change.followsRead()) {
                context.emit(change.encode());
            }
        }
    }
}
