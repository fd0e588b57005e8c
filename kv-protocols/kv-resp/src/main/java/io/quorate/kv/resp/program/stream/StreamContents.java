package io.quorate.kv.resp.program.stream;

import io.quorate.api.Bytes;
import io.quorate.kv.resp.program.data.Budget;
import io.quorate.kv.resp.program.data.Database;
import io.quorate.kv.resp.program.data.Ranking;
import io.quorate.kv.resp.program.wire.RespError;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import java.util.stream.Stream;

/** A whole stream with its consumer groups, for DUMP and RESTORE. Times are Unix times. */
public record StreamContents(
        List<Item> items, StreamId lastId, StreamId maxDeletedId, long entriesAdded, List<Group> groups) {

    /** A lower bound for the size of an entry, a group, a consumer or a pending entry in a dump. */
    private static final int PART_BYTES = 8;

    public record Item(StreamId id, List<Bytes> fieldsAndValues) {}

    /** A consumer group; {@code entriesRead} is -1 if it is unknown. */
    public record Group(Bytes name, StreamId lastDeliveredId, long entriesRead, List<Consumer> consumers) {}

    public record Consumer(Bytes name, long seenMillis, List<Pending> pending) {}

    public record Pending(StreamId id, long deliveredMillis, long deliveries) {}

    /** Adds up the size of the data that is read, and throws once it exceeds the limit of a reply or of memory. */
    private static final class SizeCheck {
        private final Budget budget;
        private long bytes;
        private long strings;

        SizeCheck(Budget budget) {
            this.budget = budget;
        }

        void add(int more) {
            bytes += PART_BYTES + more;
            budget.checkReplySize(bytes);
        }

        /**
         * Counts strings against the memory limit of {@link Budget#checkMemory}. Four short strings take about as much
         * heap as one element of a {@link Ranking}.
         */
        void addStrings(int count) {
            strings += count;
            budget.checkMemory(strings / 4, bytes);
        }
    }

    /** Reads an existing stream. Every list is sorted. */
    public static StreamContents read(Database db, Bytes key) {
        StoredStream stream = new StoredStream(db, key);
        SizeCheck size = new SizeCheck(db.budget());
        List<Item> items = new ArrayList<>();
        stream.forEach(stream.entries().all(), false, entry -> {
            size.add(entry.stored().size());
            List<Bytes> strings = entry.fieldsAndValues();
            size.addStrings(strings.size());
            return items.add(new Item(entry.id(), strings));
        });
        List<Group> groups = new ArrayList<>();
        stream.forEachGroup(group -> groups.add(read(group, size)));
        Header header = stream.header();
        return new StreamContents(items, header.lastId(), header.maxDeletedId(), header.entriesAdded(), groups);
    }

    private static Group read(ConsumerGroup group, SizeCheck size) {
        size.add(group.name().size());
        List<Consumer> consumers = new ArrayList<>();
        group.forEachConsumer((name, seenMillis) -> {
            size.add(name.size());
            consumers.add(new Consumer(name, seenMillis, readPending(group, name, size)));
        });
        ConsumerGroup.Position position = group.position();
        return new Group(group.name(), position.lastDeliveredId(), position.entriesRead(), consumers);
    }

    private static List<Pending> readPending(ConsumerGroup group, Bytes consumer, SizeCheck size) {
        Section owned = group.pendingOf(consumer);
        List<Pending> pending = new ArrayList<>();
        group.forEachPending(owned, owned.all(), entry -> {
            size.add(2 * StreamId.BYTES);
            return pending.add(new Pending(entry.id(), entry.deliveredMillis(), entry.deliveries()));
        });
        return pending;
    }

    /** A stream from a dump of Redis 6 or older, which lacks the counters. */
    public static StreamContents ofOldFormat(List<Item> items, StreamId lastId, List<Group> groups) {
        Progress progress = new Progress(
                new Header(lastId, StreamId.MIN, items.size(), Block.NONE),
                items.size(),
                items.isEmpty() ? StreamId.MIN : items.get(0).id());
        List<Group> counted = new ArrayList<>();
        for (Group group : groups) {
            StreamId id = group.lastDeliveredId();
            counted.add(new Group(group.name(), id, progress.addedUpTo(id), group.consumers()));
        }
        return new StreamContents(items, lastId, StreamId.MIN, items.size(), counted);
    }

    /** Whether the ids ascend up to the last id, fields have values, and nothing is listed twice. */
    public boolean isValid() {
        StreamId previous = StreamId.MIN;
        for (Item item : items) {
            int strings = item.fieldsAndValues().size();
            if (!item.id().isAfter(previous) || strings == 0 || strings % 2 != 0) {
                return false;
            }
            previous = item.id();
        }
        return !previous.isAfter(lastId)
                && areDistinct(groups.stream().map(Group::name))
                && groups.stream().allMatch(StreamContents::isValid);
    }

    private static boolean isValid(Group group) {
        return areDistinct(group.consumers().stream().map(Consumer::name))
                && areDistinct(group.consumers().stream()
                        .flatMap(consumer -> consumer.pending().stream())
                        .map(Pending::id));
    }

    private static <T extends Comparable<T>> boolean areDistinct(Stream<T> values) {
        return values.allMatch(new TreeSet<T>()::add);
    }

    /** Throws a {@link RespError} if a field, a value or a name exceeds the size limits. */
    public void checkSizeLimits(Database db) {
        items.forEach(item -> item.fieldsAndValues().forEach(db::checkElementSize));
        for (Group group : groups) {
            ConsumerGroup.checkName(db, group.name());
            group.consumers().forEach(consumer -> ConsumerGroup.checkName(db, consumer.name()));
        }
    }

    /** Stores contents that are {@link #isValid valid}, under a key that does not exist. */
    public void write(Database db, Bytes key) {
        StoredStream stream = new StoredStream(db, key);
        stream.create();
        items.forEach(item -> stream.append(item.id(), item.fieldsAndValues()));
        stream.setHeader(
                new Header(lastId, maxDeletedId, entriesAdded, stream.header().block()));
        groups.forEach(group -> write(stream, group));
    }

    private static void write(StoredStream stream, Group group) {
        ConsumerGroup stored = stream.createGroup(
                group.name(), new ConsumerGroup.Position(group.lastDeliveredId(), group.entriesRead()));
        for (Consumer consumer : group.consumers()) {
            stored.putConsumer(consumer.name(), consumer.seenMillis());
            for (Pending entry : consumer.pending()) {
                stored.putPending(
                        new PendingEntry(entry.id(), consumer.name(), entry.deliveredMillis(), entry.deliveries()));
            }
        }
    }
}
