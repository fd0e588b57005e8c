package io.quorate.kv.resp.program.dump;

import io.quorate.api.Bytes;
import io.quorate.kv.resp.program.stream.StreamContents;
import io.quorate.kv.resp.program.stream.StreamContents.Consumer;
import io.quorate.kv.resp.program.stream.StreamContents.Group;
import io.quorate.kv.resp.program.stream.StreamContents.Item;
import io.quorate.kv.resp.program.stream.StreamContents.Pending;
import io.quorate.kv.resp.program.stream.StreamId;
import io.quorate.kv.resp.program.stream.StreamParts.Summary;
import java.util.Comparator;
import java.util.List;

/** Writes a stream as {@link RdbType#STREAM}, which {@link StreamReader} describes. */
record StreamWriter(RdbOutput out) {

    static final int ITEMS_OF_LISTPACK = 100;

    /**
     * The number of listpack entries that an item has besides its strings: its flags, the two parts of its id, and its
     * number of fields.
     */
    private static final int HEADER_ENTRIES = 4;

    void write(StreamContents stream) {
        List<Item> items = stream.items();
        out.number((items.size() + ITEMS_OF_LISTPACK - 1) / ITEMS_OF_LISTPACK);
        for (int first = 0; first < items.size(); first += ITEMS_OF_LISTPACK) {
            node(items.subList(first, Math.min(items.size(), first + ITEMS_OF_LISTPACK)));
        }
        summary(new Summary(
                items.size(),
                stream.lastId(),
                items.isEmpty() ? new StreamId(0, 0) : items.get(0).id(),
                stream.maxDeletedId(),
                stream.entriesAdded(),
                stream.groups().size()));
        stream.groups().forEach(this::group);
    }

    /** Writes one listpack of items, with the id under which Redis keeps it. */
    void node(List<Item> items) {
        out.number(2 * Long.BYTES);
        rawId(items.get(0).id());
        out.string(listpack(items));
    }

    /** Writes what lies between the items and the groups. */
    void summary(Summary stream) {
        out.number(stream.length());
        id(stream.lastId());
        id(stream.firstId());
        id(stream.maxDeletedId());
        out.number(stream.entriesAdded()).number(stream.groups());
    }

    /** Encodes items as a listpack, without deleted items and without shared field names. */
    private static Bytes listpack(List<Item> items) {
        StreamId base = items.get(0).id();
        ListpackWriter entries =
                new ListpackWriter().integer(items.size()).integer(0).integer(0).integer(0);
        for (Item item : items) {
            List<Bytes> strings = item.fieldsAndValues();
            entries.integer(0)
                    .integer(item.id().millis() - base.millis())
                    .integer(item.id().sequence() - base.sequence())
                    .integer(strings.size() / 2);
            strings.forEach(entries::string);
            entries.integer((long) HEADER_ENTRIES + strings.size());
        }
        return entries.bytes();
    }

    private void group(Group group) {
        List<Pending> all = group.consumers().stream()
                .flatMap(consumer -> consumer.pending().stream())
                .sorted(Comparator.comparing(Pending::id))
                .toList();
        beginGroup(group.name(), group.lastDeliveredId(), group.entriesRead(), all.size());
        all.forEach(this::pending);
        out.number(group.consumers().size());
        for (Consumer consumer : group.consumers()) {
            beginConsumer(
                    consumer.name(), consumer.seenMillis(), consumer.pending().size());
            consumer.pending().forEach(pending -> rawId(pending.id()));
        }
    }

    /** Its pending entries follow, then the number of its consumers, and then these. */
    void beginGroup(Bytes name, StreamId lastDeliveredId, long entriesRead, long pending) {
        out.string(name);
        id(lastDeliveredId);
        out.number(entriesRead).number(pending);
    }

    void pending(Pending pending) {
        rawId(pending.id());
        out.littleEndian(pending.deliveredMillis(), Long.BYTES).number(pending.deliveries());
    }

    /** The {@link #rawId} of each of its pending entries follows. */
    void beginConsumer(Bytes name, long seenMillis, long pending) {
        out.string(name).littleEndian(seenMillis, Long.BYTES).number(pending);
    }

    private void id(StreamId id) {
        out.number(id.millis()).number(id.sequence());
    }

    void rawId(StreamId id) {
        out.bigEndian(id.millis(), Long.BYTES).bigEndian(id.sequence(), Long.BYTES);
    }
}
