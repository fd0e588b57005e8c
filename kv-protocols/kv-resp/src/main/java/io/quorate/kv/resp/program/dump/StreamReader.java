package io.quorate.kv.resp.program.dump;

import static io.quorate.kv.resp.program.dump.RdbInput.require;

import io.quorate.api.Bytes;
import io.quorate.kv.resp.program.stream.StreamContents;
import io.quorate.kv.resp.program.stream.StreamContents.Consumer;
import io.quorate.kv.resp.program.stream.StreamContents.Group;
import io.quorate.kv.resp.program.stream.StreamContents.Item;
import io.quorate.kv.resp.program.stream.StreamContents.Pending;
import io.quorate.kv.resp.program.stream.StreamId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Reads a stream: its items in listpacks, its counters, and its groups. Each listpack begins with field names that its
 * items may share, and stores their ids relative to a base id.
 */
final class StreamReader {

    private static final int DELETED = 1;
    private static final int SHARED_FIELDS = 2;

    /** Bounds the memory for one item, which a compressed listpack could make very large. */
    private static final int FIELDS_MAX = 1 << 17;

    private final RdbInput in;
    private final RdbType encoding;
    private final boolean hasCounters;
    private long items;

    StreamReader(RdbInput in, RdbType encoding) {
        this.in = in;
        this.encoding = encoding;
        this.hasCounters = encoding.includes(RdbType.STREAM);
    }

    void read(ValueVisitor visitor) {
        for (int left = in.count(); left > 0; left--) {
            RdbInput key = new RdbInput(in.string());
            StreamId base = rawId(key);
            require(key.remaining() == 0);
            readItems(base, new PackedList(in.string(), false), visitor);
        }
        require(in.number() == items);
        StreamId lastId = id();
        StreamId maxDeletedId = new StreamId(0, 0);
        long entriesAdded = items;
        if (hasCounters) {
            // Skip the id of the first item.
            id();
            maxDeletedId = id();
            entriesAdded = in.number();
        }
        List<Group> groups = new ArrayList<>();
        for (int left = in.count(); left > 0; left--) {
            groups.add(group(visitor));
        }
        if (encoding.includes(RdbType.STREAM_WITH_PRODUCERS)) {
            skipProducers();
        }
        visitor.streamState(new StreamContents(List.of(), lastId, maxDeletedId, entriesAdded, groups));
    }

    /** Skips the ids by which Redis 8.6 detects a repeated XADD, with their limits and counters. */
    private void skipProducers() {
        in.number();
        in.number();
        for (int producers = in.count(); producers > 0; producers--) {
            in.string();
            for (int left = in.count(); left > 0; left--) {
                in.string();
                id();
            }
        }
        in.number();
        in.number();
    }

    private void readItems(StreamId base, PackedList entries, ValueVisitor visitor) {
        long expected = items + entries.nextInteger();
        // Skip the number of deleted items.
        entries.nextInteger();
        List<Bytes> shared = strings(entries, 1);
        require(entries.nextInteger() == 0);
        while (entries.hasNext()) {
            long flags = entries.nextInteger();
            StreamId id = new StreamId(base.millis() + entries.nextInteger(), base.sequence() + entries.nextInteger());
            List<Bytes> fields = (flags & SHARED_FIELDS) == 0 ? strings(entries, 2) : withValues(shared, entries);
            // Skip this item's count of listpack entries, which is for reading backward.
            entries.nextInteger();
            if ((flags & DELETED) == 0) {
                require(!fields.isEmpty());
                visitor.item(new Item(id, fields));
                items++;
            }
        }
        require(items == expected);
    }

    /** Reads a count of fields, and then {@code ofField} strings for each field. */
    private static List<Bytes> strings(PackedList entries, int ofField) {
        long fields = entries.nextInteger();
        require(fields >= 0 && fields <= FIELDS_MAX);
        List<Bytes> strings = new ArrayList<>();
        while (strings.size() < fields * ofField) {
            strings.add(entries.next());
        }
        return strings;
    }

    private static List<Bytes> withValues(List<Bytes> fields, PackedList entries) {
        List<Bytes> strings = new ArrayList<>(2 * fields.size());
        for (Bytes field : fields) {
            strings.add(field);
            strings.add(entries.next());
        }
        return strings;
    }

    /**
     * Reads a consumer group. The payload lists all its pending items first, and then each consumer with the ids of the
     * items that it owns.
     */
    private Group group(ValueVisitor visitor) {
        visitor.partOfGroup();
        Bytes name = in.string();
        StreamId lastDelivered = id();
        long entriesRead = hasCounters ? in.number() : -1;
        Map<StreamId, Pending> unclaimed = new TreeMap<>();
        for (int left = in.count(); left > 0; left--) {
            visitor.partOfGroup();
            Pending pending = new Pending(rawId(in), in.littleEndian(Long.BYTES), in.number());
            require(unclaimed.put(pending.id(), pending) == null);
        }
        List<Consumer> consumers = new ArrayList<>();
        for (int left = in.count(); left > 0; left--) {
            visitor.partOfGroup();
            consumers.add(consumer(unclaimed));
        }
        if (encoding.includes(RdbType.STREAM_WITH_RELEASED_ITEMS)) {
            // Pending items that XNACK has released have no consumer. Quorate needs one, so they go
            // to a consumer with an empty name.
            List<Pending> released = claim(unclaimed);
            if (!released.isEmpty()) {
                consumers.add(new Consumer(Bytes.EMPTY, 0, released));
            }
        }
        require(unclaimed.isEmpty());
        return new Group(name, lastDelivered, entriesRead, consumers);
    }

    private Consumer consumer(Map<StreamId, Pending> unclaimed) {
        Bytes name = in.string();
        long seenMillis = in.littleEndian(Long.BYTES);
        if (encoding.includes(RdbType.STREAM_WITH_ACTIVE_TIMES)) {
            in.littleEndian(Long.BYTES);
        }
        return new Consumer(name, seenMillis, claim(unclaimed));
    }

    private List<Pending> claim(Map<StreamId, Pending> unclaimed) {
        List<Pending> own = new ArrayList<>();
        for (int left = in.count(); left > 0; left--) {
            own.add(Optional.ofNullable(unclaimed.remove(rawId(in))).orElseThrow(RdbInput::malformed));
        }
        return own;
    }

    private StreamId id() {
        return new StreamId(in.number(), in.number());
    }

    private static StreamId rawId(RdbInput from) {
        return new StreamId(from.bigEndian(Long.BYTES), from.bigEndian(Long.BYTES));
    }
}
