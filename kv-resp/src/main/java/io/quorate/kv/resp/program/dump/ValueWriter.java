package io.quorate.kv.resp.program.dump;

import io.quorate.api.Bytes;
import io.quorate.kv.resp.program.data.Database;
import io.quorate.kv.resp.program.data.Entry;
import io.quorate.kv.resp.program.data.Type;
import io.quorate.kv.resp.program.hash.Hash;
import io.quorate.kv.resp.program.list.ElementList;
import io.quorate.kv.resp.program.set.MemberSet;
import io.quorate.kv.resp.program.stream.StreamContents;
import io.quorate.kv.resp.program.zset.Scored;
import io.quorate.kv.resp.program.zset.SortedSet;

/** Writes the value of a key in the plainest encoding that Redis 7.0 reads. */
final class ValueWriter {

    private final Database db;
    private final RdbOutput out = new RdbOutput();

    private ValueWriter(Database db) {
        this.db = db;
    }

    static Bytes payload(Database db, Entry entry) {
        if (entry.type() == Type.STRING) {
            return StringPayload.encode(entry.value());
        }
        ValueWriter writer = new ValueWriter(db);
        writer.write(entry.key(), entry.type());
        db.budget().spend(writer.out.size());
        return Footer.append(writer.out.bytes());
    }

    private void write(Bytes key, Type type) {
        switch (type) {
            case LIST -> {
                ElementList list = new ElementList(db.tree(key, type));
                begin(RdbType.LIST, list.size());
                list.forEach(this::string);
            }
            case SET -> {
                MemberSet set = new MemberSet(db.tree(key, type));
                begin(RdbType.SET, set.size());
                set.forEach(this::string);
            }
            case HASH -> {
                Hash hash = new Hash(db.tree(key, type));
                begin(RdbType.HASH, hash.size());
                hash.forEach((field, value) -> string(field) && string(value));
            }
            case ZSET -> {
                SortedSet set = SortedSet.of(db, key);
                begin(RdbType.ZSET, set.size());
                set.forEach(set.all(), true, this::scored);
            }
            default ->
                    new StreamWriter(out.unsignedByte(RdbType.STREAM.code()))
                            .write(StreamContents.read(db, key));
        }
    }

    private void begin(RdbType encoding, long size) {
        out.unsignedByte(encoding.code()).number(size);
    }

    /** Writes a string. Always returns true, so that it can serve as a visitor that continues. */
    private boolean string(Bytes string) {
        db.budget().checkReplySize(out.string(string).size());
        return true;
    }

    private void scored(Scored each) {
        string(each.member());
        out.littleEndian(Double.doubleToLongBits(each.score()), Double.BYTES);
    }
}
