package io.quorate.kv.resp.program.dump;

import static io.quorate.kv.resp.program.dump.RdbInput.require;

import io.quorate.api.Bytes;
import io.quorate.kv.program.Keyspace;
import io.quorate.kv.resp.program.data.Database;
import io.quorate.kv.resp.program.data.Fix;
import io.quorate.kv.resp.program.data.Tree;
import io.quorate.kv.resp.program.data.Type;
import io.quorate.kv.resp.program.hash.Hash;
import io.quorate.kv.resp.program.list.ElementList;
import io.quorate.kv.resp.program.set.MemberSet;
import io.quorate.kv.resp.program.stream.StreamContents;
import io.quorate.kv.resp.program.wire.RespError;
import io.quorate.kv.resp.program.zset.Scored;
import io.quorate.kv.resp.program.zset.SortedSet;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The value of a RESTORE payload. It is read and validated completely before anything is stored. */
final class RestoredValue implements ValueVisitor {

    private static final int PART_STEPS = 128;

    private final Database db;
    private final Bytes key;
    private final RdbType encoding;
    private final Type type;

    /** The elements or members, or the fields with their values. */
    private final List<Bytes> strings = new ArrayList<>();

    private final List<Scored> scored = new ArrayList<>();
    private final List<StreamContents.Item> items = new ArrayList<>();
    private @Nullable StreamContents stream;
    private long parts;
    private long bytes;

    /** Throws a {@link RespError} if the payload is corrupt, or exceeds a size limit. */
    RestoredValue(Database db, Bytes key, Bytes payload) {
        this.db = db;
        this.key = key;
        db.budget().spend(payload.size());
        ByteBuffer value = Footer.strip(payload);
        require(value.hasRemaining());
        this.encoding = RdbType.ofCode(payload.get(0)).orElseThrow(RdbInput::malformed);
        this.type = encoding.type();
        db.checkSizeLimits(key, 0);
        ValueReader.read(value, this::reserve, this);
        switch (type) {
            case SET, HASH -> requireDistinct(strings, type == Type.HASH ? 2 : 1);
            case ZSET -> requireDistinct(scored.stream().map(Scored::member).toList(), 1);
            default -> {}
        }
    }

    private void reserve(long size) {
        if (type == Type.STRING) {
            db.checkSizeLimits(key, size);
        }
        bytes += size;
        db.budget().checkMemory(parts, bytes);
        db.budget().spend(2 * size);
    }

    private Bytes checked(Bytes part) {
        if (type != Type.STRING || !db.all().has(Fix.CALL_LIMITS)) {
            db.checkElementSize(part);
        }
        countPart();
        return part;
    }

    private void countPart() {
        db.budget().checkMemory(++parts, bytes);
        db.budget().spend(PART_STEPS);
    }

    private static void requireDistinct(List<Bytes> names, int step) {
        Set<Bytes> seen = new HashSet<>();
        for (int i = 0; i < names.size(); i += step) {
            require(seen.add(names.get(i)));
        }
    }

    @Override
    public void element(Bytes element) {
        strings.add(checked(element));
    }

    @Override
    public void field(Bytes field, Bytes value) {
        element(field);
        element(value);
    }

    @Override
    public void scored(Scored member) {
        checked(member.member());
        scored.add(member);
    }

    @Override
    public void item(StreamContents.Item item) {
        item.fieldsAndValues().forEach(this::checked);
        items.add(item);
    }

    @Override
    public void partOfGroup() {
        if (db.all().has(Fix.RESTORED_GROUPS)) {
            countPart();
        }
    }

    @Override
    public void streamState(StreamContents state) {
        StreamContents whole = encoding == RdbType.STREAM_WITHOUT_COUNTERS
                ? StreamContents.ofOldFormat(items, state.lastId(), state.groups())
                : new StreamContents(items, state.lastId(), state.maxDeletedId(), state.entriesAdded(), state.groups());
        require(whole.isValid());
        whole.checkSizeLimits(db);
        stream = whole;
    }

    /** Stores this value under the key, replacing any previous value. */
    void store(long deadline) {
        if (type == Type.STRING) {
            db.put(key, strings.get(0), deadline);
            return;
        }
        if (stream == null) {
            db.replace(key, type, type == Type.ZSET ? SortedSet.treeOf(db, scored) : tree());
        } else {
            db.delete(key);
            stream.write(db, key);
        }
        if (deadline != Keyspace.NEVER) {
            db.setDeadline(Objects.requireNonNull(db.get(key)), deadline);
        }
    }

    private Tree tree() {
        Tree tree = db.newTree();
        switch (type) {
            case LIST -> strings.forEach(new ElementList(tree)::append);
            case SET -> strings.forEach(new MemberSet(tree)::add);
            default -> {
                Hash hash = new Hash(tree);
                for (int i = 0; i < strings.size(); i += 2) {
                    hash.put(strings.get(i), strings.get(i + 1));
                }
            }
        }
        return tree;
    }
}
