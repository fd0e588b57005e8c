package io.quorate.kv.resp.program.stream;

import io.quorate.api.Bytes;
import io.quorate.kv.resp.program.data.Database;
import io.quorate.kv.resp.program.stream.StreamContents.Item;
import io.quorate.kv.resp.program.stream.StreamContents.Pending;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;

/**
 * Reads what {@link StreamContents} has, in parts of bounded size. Indexes count from 0, and visitors return whether to
 * continue.
 */
public final class StreamParts {

    public record Summary(
            long length, StreamId lastId, StreamId firstId, StreamId maxDeletedId, long entriesAdded, long groups) {}

    /** A consumer group, with the numbers of its pending entries and consumers. */
    public record Group(Bytes name, StreamId lastDeliveredId, long entriesRead, long pending, long consumers) {}

    public record Consumer(Bytes name, long seenMillis, long pending) {}

    private final StoredStream stream;

    /** Opens an existing stream. */
    public StreamParts(Database db, Bytes key) {
        stream = new StoredStream(db, key);
    }

    public Summary summary() {
        Header header = stream.header();
        return new Summary(
                stream.length(),
                header.lastId(),
                stream.firstId(),
                header.maxDeletedId(),
                header.entriesAdded(),
                stream.groupCount());
    }

    /** Up to {@code countMax} items from an index on. They end early once they have {@code enoughBytes}. */
    public List<Item> items(long first, int countMax, int enoughBytes) {
        List<Item> items = new ArrayList<>();
        long[] bytes = {0};
        stream.forEach(stream.entries().all().skip(first).first(countMax), false, entry -> {
            items.add(new Item(entry.id(), entry.fieldsAndValues()));
            bytes[0] += entry.stored().size();
            return bytes[0] < enoughBytes;
        });
        return items;
    }

    public Group group(long index) {
        ConsumerGroup group = open(stream.groupNameAt(index));
        ConsumerGroup.Position position = group.position();
        return new Group(
                group.name(),
                position.lastDeliveredId(),
                position.entriesRead(),
                group.pending().all().size(),
                group.consumerCount());
    }

    public void forEachPending(Group group, long first, Predicate<Pending> visitor) {
        ConsumerGroup stored = open(group.name());
        stored.forEachPending(
                stored.pending(),
                stored.pending().all().skip(first),
                entry -> visitor.test(new Pending(entry.id(), entry.deliveredMillis(), entry.deliveries())));
    }

    public Consumer consumer(Group group, long index) {
        ConsumerGroup stored = open(group.name());
        Bytes name = stored.consumerNameAt(index);
        return new Consumer(
                name, stored.seenMillis(name), stored.pendingOf(name).all().size());
    }

    public void forEachPendingId(Group group, Consumer consumer, long first, Predicate<StreamId> visitor) {
        Section owned = open(group.name()).pendingOf(consumer.name());
        owned.forEach(owned.all().skip(first), (id, nothing) -> visitor.test(StreamId.atEndOf(id)));
    }

    private ConsumerGroup open(Bytes group) {
        return Objects.requireNonNull(stream.group(group));
    }
}
