package io.quorate.kv.resp.program.stream;

import io.quorate.api.Bytes;
import io.quorate.kv.resp.program.data.Database;
import io.quorate.kv.resp.program.data.EventClass;
import io.quorate.kv.resp.program.data.Tree;
import io.quorate.kv.resp.program.data.Type;
import io.quorate.kv.resp.program.wire.Reply;
import io.quorate.kv.resp.program.wire.RespError;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The stream of one key, during one command. A missing key looks like an empty stream. */
final class StoredStream {

    private static final Bytes HEADER_KEY = Bytes.utf8("h");

    private final Database db;
    private final Bytes key;
    private final Tree tree;
    private final Section entries;
    private final Section groups;
    private @Nullable Header header;

    /** Opens a key; throws WRONGTYPE if it has another type. */
    StoredStream(Database db, Bytes key) {
        this.db = db;
        this.key = key;
        this.tree = db.tree(key, Type.STREAM);
        this.entries = section('e');
        this.groups = section('i');
    }

    /** Opens a key that must exist. */
    static StoredStream existing(Database db, Bytes key) {
        StoredStream stream = new StoredStream(db, key);
        if (!stream.exists()) {
            throw new RespError("ERR no such key");
        }
        return stream;
    }

    private Section section(char letter) {
        return new Section(tree, Bytes.EMPTY).within(letter);
    }

    Database db() {
        return db;
    }

    Bytes key() {
        return key;
    }

    /** The cluster's time, in milliseconds since 1970. */
    long nowMillis() {
        return db.nowMillis() - db.timeOffsetMillis();
    }

    void announce(String event) {
        db.announce(EventClass.STREAM, event, key);
    }

    boolean exists() {
        return !tree.isEmpty();
    }

    /** Creates the key, unless it exists. */
    void create() {
        if (!exists()) {
            db.checkSizeLimits(key, 0);
            setHeader(Header.EMPTY);
        }
    }

    Header header() {
        if (header == null) {
            Bytes stored = tree.get(HEADER_KEY);
            header = stored == null ? Header.EMPTY : Header.decode(stored);
        }
        return header;
    }

    void setHeader(Header changed) {
        header = changed;
        tree.put(HEADER_KEY, changed.encode());
    }

    long length() {
        return tree.rank(HEADER_KEY);
    }

    Section entries() {
        return entries;
    }

    /** The id of the oldest entry; 0-0 if there is none. */
    StreamId firstId() {
        return length() == 0 ? StreamId.MIN : entries.idAt(0);
    }

    StreamEntry at(long index) {
        Tree.Cell cell = tree.at(index);
        return new StreamEntry(StreamId.atEndOf(cell.key()), cell.value());
    }

    @Nullable
    StreamEntry get(StreamId id) {
        Bytes stored = entries.get(id.encode());
        return stored == null ? null : new StreamEntry(id, stored);
    }

    /** Visits entries until the visitor returns false. The visitor must not change the stream. */
    void forEach(Section.Range range, boolean backward, Predicate<StreamEntry> visitor) {
        tree.forEach(
                range.from(),
                range.to(),
                backward,
                (cell, value) -> visitor.test(new StreamEntry(StreamId.atEndOf(cell), value)));
    }

    /** Writes a range of entries as an array. */
    void write(Section.Range range, boolean backward, Reply reply) {
        db.budget().checkReplySize(range.size());
        reply.array((int) range.size());
        forEach(range, backward, entry -> {
            entry.write(reply, db.budget());
            return true;
        });
    }

    /** Appends an entry, whose id must be above the last one. */
    void append(StreamId id, List<Bytes> fieldsAndValues) {
        Header old = header();
        Block newest = length() == 0 ? old.block().closed() : old.block();
        Block block = newest.with(fieldsAndValues, db.all());
        entries.put(
                id.encode(), StreamEntry.of(id, block.number(), fieldsAndValues).stored());
        setHeader(new Header(id, old.maxDeletedId(), old.entriesAdded() + 1, block));
    }

    /** Deletes an entry, and returns whether it existed. */
    boolean delete(StreamId id) {
        if (entries.remove(id.encode()) == null) {
            return false;
        }
        Header old = header();
        if (id.isAfter(old.maxDeletedId())) {
            setHeader(new Header(old.lastId(), id, old.entriesAdded(), old.block()));
        }
        return true;
    }

    Progress progress() {
        return new Progress(header(), length(), firstId());
    }

    long groupCount() {
        return groups.all().size();
    }

    Bytes groupNameAt(long index) {
        return groups.keyOfRank(index);
    }

    /** The consumer group with a name; null if there is none. */
    @Nullable
    ConsumerGroup group(Bytes name) {
        Bytes stored = groups.get(name);
        return stored == null ? null : open(name, ConsumerGroup.Position.decode(stored));
    }

    /** Creates a group, which must not exist. */
    ConsumerGroup createGroup(Bytes name, ConsumerGroup.Position position) {
        ConsumerGroup group = open(name, position);
        group.moveTo(position);
        return group;
    }

    /** Visits the groups in the order of their names. The visitor must not change the stream. */
    void forEachGroup(Consumer<ConsumerGroup> visitor) {
        groups.forEach(groups.all(), (name, stored) -> {
            visitor.accept(open(name, ConsumerGroup.Position.decode(stored)));
            return true;
        });
    }

    private ConsumerGroup open(Bytes name, ConsumerGroup.Position position) {
        return new ConsumerGroup(name, position, groups, section('m').within(name));
    }
}
