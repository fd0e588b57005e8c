package io.quorate.kv.resp.program.stream;

import io.quorate.api.Bytes;
import io.quorate.kv.resp.program.data.Database;
import io.quorate.kv.resp.program.wire.Request;
import io.quorate.kv.resp.program.wire.RespError;
import io.quorate.kv.resp.program.wire.Text;
import java.nio.ByteBuffer;
import java.util.Objects;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * A consumer group of a stream, during one command.
 *
 * <p>Invariant: each pending entry is listed once by its id, and once under its consumer.
 */
final class ConsumerGroup {

    /**
     * How far a group has read.
     *
     * @param entriesRead may be {@link Progress#UNKNOWN}
     */
    record Position(StreamId lastDeliveredId, long entriesRead) {

        static Position decode(Bytes stored) {
            return new Position(StreamId.decode(stored, 0), stored.getLong(StreamId.BYTES));
        }

        Bytes encode() {
            ByteBuffer out = ByteBuffer.allocate(StreamId.BYTES + Long.BYTES);
            return Bytes.wrap(lastDeliveredId.putInto(out).putLong(entriesRead).array());
        }
    }

    /** Receives consumers. It must not change the stream. */
    interface ConsumerVisitor {
        void consumer(Bytes name, long seenMillis);
    }

    private final Bytes name;
    private final Section groups;
    private final Section contents;
    private final Section consumers;
    private final Section pending;
    private Position position;

    ConsumerGroup(Bytes name, Position position, Section groups, Section contents) {
        this.name = name;
        this.position = position;
        this.groups = groups;
        this.contents = contents;
        this.consumers = contents.within('c');
        this.pending = contents.within('p');
    }

    /**
     * Returns the group that the request's second argument names, in the stream that its first argument names. Throws
     * if there is no such group.
     */
    static ConsumerGroup required(StoredStream stream, Request request) {
        ConsumerGroup group = stream.group(request.get(2));
        if (group == null) {
            throw new RespError(missingKeyOrGroup(stream.key(), request.get(2)));
        }
        return group;
    }

    /**
     * Returns the group that an XGROUP or XINFO subcommand names, in an existing stream. Throws if there is no such
     * group.
     */
    static ConsumerGroup requiredBySubcommand(StoredStream stream, Request request) {
        ConsumerGroup group = stream.group(request.get(3));
        if (group == null) {
            throw new RespError(
                    "NOGROUP No such consumer group '" + request.text(3) + "' for key name '" + request.text(2) + "'");
        }
        return group;
    }

    static String missingKeyOrGroup(Bytes key, Bytes group) {
        return "NOGROUP No such key '" + Text.of(key) + "' or consumer group '" + Text.of(group) + "'";
    }

    /** Throws if the name of a group or a consumer is too long. Names are parts of stored keys. */
    static void checkName(Database db, Bytes name) {
        long bytesMax = db.all().context().limits().keyBytesMax();
        if (name.size() > bytesMax) {
            throw RespError.tooLarge("name", bytesMax, "kv.key_bytes_max");
        }
    }

    Bytes name() {
        return name;
    }

    Position position() {
        return position;
    }

    void moveTo(Position changed) {
        position = changed;
        groups.put(name, changed.encode());
    }

    void destroy() {
        contents.remove(contents.all());
        groups.remove(name);
    }

    long consumerCount() {
        return consumers.all().size();
    }

    Bytes consumerNameAt(long index) {
        return consumers.keyOfRank(index);
    }

    /** When an existing consumer was last seen. */
    long seenMillis(Bytes consumer) {
        return Objects.requireNonNull(consumers.get(consumer)).getLong(0);
    }

    boolean hasConsumer(Bytes consumer) {
        return consumers.get(consumer) != null;
    }

    /** Sets the time at which a consumer was last seen, and returns whether the consumer is new. */
    boolean putConsumer(Bytes consumer, long seenMillis) {
        Bytes stored =
                Bytes.wrap(ByteBuffer.allocate(Long.BYTES).putLong(seenMillis).array());
        return consumers.put(consumer, stored) == null;
    }

    /** Records that a consumer is active now, and creates it if it is new. */
    void touchConsumer(StoredStream stream, Bytes consumer) {
        if (putConsumer(consumer, stream.nowMillis())) {
            stream.announce("xgroup-createconsumer");
        }
    }

    /** Deletes a consumer with its pending entries, and returns their number. */
    long deleteConsumer(Bytes consumer) {
        Section owned = pendingOf(consumer);
        long count = owned.all().size();
        for (long left = count; left > 0; left--) {
            acknowledge(owned.idAt(owned.all().from()));
        }
        consumers.remove(consumer);
        return count;
    }

    /** Visits the consumers in the order of their names. */
    void forEachConsumer(ConsumerVisitor visitor) {
        consumers.forEach(consumers.all(), (consumer, stored) -> {
            visitor.consumer(consumer, stored.getLong(0));
            return true;
        });
    }

    /** The pending entries of all consumers, by id. */
    Section pending() {
        return pending;
    }

    /** The ids of one consumer's pending entries. */
    Section pendingOf(Bytes consumer) {
        return contents.within('q').within(consumer);
    }

    @Nullable
    PendingEntry findPending(StreamId id) {
        Bytes stored = pending.get(id.encode());
        return stored == null ? null : PendingEntry.decode(id, stored);
    }

    /**
     * Visits a range of {@link #pending} or of {@link #pendingOf}, until the visitor returns false. It must not change
     * the stream.
     */
    void forEachPending(Section section, Section.Range range, Predicate<PendingEntry> visitor) {
        section.forEach(range, (key, stored) -> {
            StreamId id = StreamId.atEndOf(key);
            return visitor.test(
                    stored.isEmpty() ? Objects.requireNonNull(findPending(id)) : PendingEntry.decode(id, stored));
        });
    }

    /** Adds or replaces a pending entry. Its consumer must exist. */
    void putPending(PendingEntry entry) {
        Bytes id = entry.id().encode();
        Bytes old = pending.put(id, entry.encode());
        Bytes oldConsumer =
                old == null ? null : PendingEntry.decode(entry.id(), old).consumer();
        if (oldConsumer != null && !oldConsumer.equals(entry.consumer())) {
            pendingOf(oldConsumer).remove(id);
        }
        pendingOf(entry.consumer()).put(id, Bytes.EMPTY);
    }

    /** Removes a pending entry, and returns whether it existed. */
    boolean acknowledge(StreamId id) {
        Bytes old = pending.remove(id.encode());
        if (old != null) {
            pendingOf(PendingEntry.decode(id, old).consumer()).remove(id.encode());
        }
        return old != null;
    }
}
