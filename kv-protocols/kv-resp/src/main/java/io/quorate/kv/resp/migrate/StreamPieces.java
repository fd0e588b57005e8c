package io.quorate.kv.resp.migrate;

import io.quorate.api.Bytes;
import io.quorate.kv.resp.program.dump.ValueVisitor;
import io.quorate.kv.resp.program.stream.StreamContents;
import io.quorate.kv.resp.program.stream.StreamContents.Group;
import io.quorate.kv.resp.program.stream.StreamContents.Item;
import io.quorate.kv.resp.program.stream.StreamContents.Pending;
import io.quorate.kv.resp.program.stream.StreamId;
import io.quorate.kv.resp.program.wire.Request;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Turns a dumped stream into the commands that build it. A deleted item can still be pending, but XCLAIM works only on
 * existing items. So a deleted pending item is added as a placeholder, which is deleted again after the groups are
 * complete.
 */
final class StreamPieces implements ValueVisitor {

    private final Bytes key;
    private final Consumer<Request> out;

    /** The ids of the pending items that have not been added to the new stream yet. */
    private final NavigableSet<StreamId> awaited = new TreeSet<>();

    /**
     * The ids of the placeholder items, which stand in for deleted pending items, to remove with XDEL. Those before the
     * first real item are removed by trimming instead.
     */
    private final List<StreamId> placeholders = new ArrayList<>();

    private @Nullable StreamId firstId;

    private StreamPieces(Bytes key, Consumer<Request> out) {
        this.key = key;
        this.out = out;
    }

    static void send(ByteBuffer value, Bytes key, Consumer<Request> out) {
        StreamPieces pieces = new StreamPieces(key, out);
        // In the dump, the consumer groups come after the items, but their pending ids are needed
        // first. So the value is read twice.
        ValueCommands.read(value, new ValueVisitor() {
            @Override
            public void streamState(StreamContents state) {
                state.groups().stream()
                        .flatMap(group -> group.consumers().stream())
                        .flatMap(consumer -> consumer.pending().stream())
                        .forEach(pending -> pieces.awaited.add(pending.id()));
            }
        });
        // This creates a stream without items.
        pieces.send("XGROUP", "CREATE", key, "", "0", "MKSTREAM");
        pieces.send("XGROUP", "DESTROY", key, "");
        ValueCommands.read(value, pieces);
    }

    private void send(String command, Object... arguments) {
        out.accept(Cluster.request(command, arguments));
    }

    @Override
    public void item(Item item) {
        addPlaceholders(awaited.headSet(item.id()));
        awaited.remove(item.id());
        firstId = firstId == null ? item.id() : firstId;
        send(
                "XADD",
                Stream.concat(Stream.of(key, item.id()), item.fieldsAndValues().stream())
                        .toArray());
    }

    private void addPlaceholders(Set<StreamId> ids) {
        ids.forEach(id -> send("XADD", key, id, "", ""));
        if (firstId != null) {
            placeholders.addAll(ids);
        }
        ids.clear();
    }

    @Override
    public void streamState(StreamContents state) {
        addPlaceholders(awaited);
        state.groups().forEach(this::addGroup);
        if (firstId == null) {
            send("XTRIM", key, "MAXLEN", 0);
        } else {
            send("XTRIM", key, "MINID", firstId);
        }
        placeholders.forEach(id -> send("XDEL", key, id));
        send("XSETID", key, state.lastId(), "ENTRIESADDED", state.entriesAdded(), "MAXDELETEDID", state.maxDeletedId());
    }

    private void addGroup(Group group) {
        send("XGROUP", "CREATE", key, group.name(), group.lastDeliveredId(), "ENTRIESREAD", group.entriesRead());
        for (StreamContents.Consumer consumer : group.consumers()) {
            send("XGROUP", "CREATECONSUMER", key, group.name(), consumer.name());
            for (Pending pending : consumer.pending()) {
                send(
                        "XCLAIM",
                        key,
                        group.name(),
                        consumer.name(),
                        0,
                        pending.id(),
                        "TIME",
                        pending.deliveredMillis(),
                        "RETRYCOUNT",
                        pending.deliveries(),
                        "FORCE",
                        "JUSTID");
            }
        }
    }
}
