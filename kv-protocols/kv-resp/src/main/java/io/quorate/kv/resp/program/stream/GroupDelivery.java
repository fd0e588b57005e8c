package io.quorate.kv.resp.program.stream;

import io.quorate.api.Bytes;
import io.quorate.kv.resp.program.data.Database;
import io.quorate.kv.resp.program.data.Entry;
import io.quorate.kv.resp.program.data.Type;
import io.quorate.kv.resp.program.wire.Request;
import io.quorate.kv.resp.program.wire.Text;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;

/** The new entries that an XREADGROUP gets from one stream. It only reads; the group may be gone. */
public final class GroupDelivery {

    private final Database db;
    private final Bytes key;
    private final StreamRead read;
    private final @Nullable ConsumerGroup group;

    public GroupDelivery(Database db, Bytes key, StreamRead read) {
        this.db = db;
        this.key = key;
        this.read = read;
        Entry entry = db.get(key);
        this.group = entry == null || entry.type() != Type.STREAM
                ? null
                : new StoredStream(db, key).group(Objects.requireNonNull(read.group()));
    }

    /** Visits the sizes of the entries that it would get now, while the visitor returns true. */
    public void preview(LongPredicate visitor) {
        if (group != null) {
            StoredStream stream = new StoredStream(db, key);
            stream.forEach(
                    stream.entries().after(group.position().lastDeliveredId()).first(read.count()),
                    false,
                    entry -> visitor.test(entry.stored().size()));
        }
    }

    /** How far the group has read; empty if it is gone. */
    public Bytes position() {
        return group == null ? Bytes.EMPTY : group.position().encode();
    }

    /**
     * The commands that make the entries between two {@link #position}s new again. There are none if the group has read
     * on since, or if one of the entries was claimed or acknowledged.
     */
    public List<Request> rewind(Bytes before, Bytes after) {
        if (group == null || !position().equals(after)) {
            return List.of();
        }
        ConsumerGroup.Position former = ConsumerGroup.Position.decode(before);
        Section entries = new StoredStream(db, key).entries();
        long end = entries.after(group.position().lastDeliveredId()).from();
        List<Request> steps = new ArrayList<>();
        for (long index = entries.after(former.lastDeliveredId()).from(); index < end; index++) {
            StreamId id = entries.idAt(index);
            PendingEntry pending = group.findPending(id);
            if (pending == null
                    || pending.deliveries() > 1
                    || !pending.consumer().equals(read.consumer())) {
                return List.of();
            }
            steps.add(Request.of("xack", key, group.name(), Text.bytes(id.toString())));
        }
        steps.add(Request.of(
                "xgroup",
                Text.bytes("setid"),
                key,
                group.name(),
                Text.bytes(former.lastDeliveredId().toString()),
                Text.bytes("entriesread"),
                Text.bytes(former.entriesRead())));
        return steps;
    }
}
