package io.quorate.kv.resp.program.dump;

import io.quorate.api.Bytes;
import io.quorate.kv.resp.program.data.Database;
import io.quorate.kv.resp.program.data.Entry;
import io.quorate.kv.resp.program.data.StoredString;
import io.quorate.kv.resp.program.data.Type;
import io.quorate.kv.resp.program.hash.Hash;
import io.quorate.kv.resp.program.list.ElementList;
import io.quorate.kv.resp.program.set.MemberSet;
import io.quorate.kv.resp.program.stream.StreamContents;
import io.quorate.kv.resp.program.wire.Pieces;
import io.quorate.kv.resp.program.zset.Scored;
import io.quorate.kv.resp.program.zset.SortedSet;

/** Writes the value of a key in the plainest encoding that Redis 7.0 reads. */
final class ValueWriter {

    private final Database db;
    private final RdbOutput out = new RdbOutput();

    private ValueWriter(Database db) {
        this.db = db;
    }

    static Pieces payload(Database db, Entry entry) {
        ValueWriter writer = new ValueWriter(db);
        if (entry.type() == Type.STRING) {
            writer.out.unsignedByte(RdbType.STRING.code()).string(entry.value());
        } else {
            writer.write(entry.key(), entry.type());
            db.budget().spend(writer.out.size());
        }
        return Footer.appendTo(writer.out);
    }

    private void write(Bytes key, Type type) {
        switch (type) {
            case LONG_STRING -> {
                StoredString string = db.string(key);
                begin(RdbType.STRING, string.size());
                out.pieces().add(string.forReply(0, string.size()));
            }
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
            default -> new StreamWriter(out.unsignedByte(RdbType.STREAM.code())).write(StreamContents.read(db, key));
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
