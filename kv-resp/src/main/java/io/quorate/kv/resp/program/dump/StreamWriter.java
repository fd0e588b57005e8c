package io.quorate.kv.resp.program.dump;

import io.quorate.api.Bytes;
import io.quorate.kv.resp.program.stream.StreamContents;
import io.quorate.kv.resp.program.stream.StreamContents.Consumer;
import io.quorate.kv.resp.program.stream.StreamContents.Group;
import io.quorate.kv.resp.program.stream.StreamContents.Item;
import io.quorate.kv.resp.program.stream.StreamContents.Pending;
import io.quorate.kv.resp.program.stream.StreamId;
import java.util.Comparator;
import java.util.List;

/** Writes a stream as {@link RdbType#STREAM}, which {@link StreamReader} describes. */
record StreamWriter(RdbOutput out) {

    private static final int ITEMS_OF_LISTPACK = 100;

    /**
     * The number of listpack entries that an item has besides its strings: its flags, the two parts
     * of its id, and its number of fields.
     */
    private static final int HEADER_ENTRIES = 4;

    void write(StreamContents stream) {
        List<Item> items = stream.items();
        out.number((items.size() + ITEMS_OF_LISTPACK - 1) / ITEMS_OF_LISTPACK);
        for (int first = 0; first < items.size(); first += ITEMS_OF_LISTPACK) {
            out.number(2 * Long.BYTES);
            rawId(items.get(first).id());
            out.string(
                    listpack(
                            items.subList(
                                    first, Math.min(items.size(), first + ITEMS_OF_LISTPACK))));
        }
        out.number(items.size());
        id(stream.lastId());
        id(items.isEmpty() ? new StreamId(0, 0) : items.get(0).id());
        id(stream.maxDeletedId());
        out.number(stream.entriesAdded()).number(stream.groups().size());
        stream.groups().forEach(this::group);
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
        out.string(group.name());
        id(group.lastDeliveredId());
        List<Pending> all =
                group.consumers().stream()
                        .flatMap(consumer -> consumer.pending().stream())
                        .sorted(Comparator.comparing(Pending::id))
                        .toList();
        out.number(group.entriesRead()).number(all.size());
        for (Pending pending : all) {
            rawId(pending.id());
            out.littleEndian(pending.deliveredMillis(), Long.BYTES).number(pending.deliveries());
        }
        out.number(group.consumers().size());
        for (Consumer consumer : group.consumers()) {
            out.string(consumer.name())
                    .littleEndian(consumer.seenMillis(), Long.BYTES)
                    .number(consumer.pending().size());
            consumer.pending().forEach(pending -> rawId(pending.id()));
        }
    }

    private void id(StreamId id) {
        out.number(id.millis()).number(id.sequence());
    }

    private void rawId(StreamId id) {
        out.bigEndian(id.millis(), Long.BYTES).bigEndian(id.sequence(), Long.BYTES);
    }
}
