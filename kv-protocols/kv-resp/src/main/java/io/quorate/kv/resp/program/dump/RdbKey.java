package io.quorate.kv.resp.program.dump;

import io.quorate.api.Bytes;
import io.quorate.kv.program.Keyspace;
import io.quorate.kv.resp.program.data.Databases;
import io.quorate.kv.resp.program.data.Entry;
import io.quorate.kv.resp.program.data.Expiry;
import io.quorate.kv.resp.program.data.StoredString;
import io.quorate.kv.resp.program.data.Tree;
import io.quorate.kv.resp.program.hash.Hash;
import io.quorate.kv.resp.program.list.ElementList;
import io.quorate.kv.resp.program.set.MemberSet;
import io.quorate.kv.resp.program.zset.Ranks;
import io.quorate.kv.resp.program.zset.SortedSet;
import java.util.function.BooleanSupplier;

/** Puts one key on the agenda of an RDB file, in the encodings of {@link ValueWriter}. */
record RdbKey(RdbAgenda agenda, int database, Entry entry) {

    private static final int DEADLINE_MILLIS = 0xFC;

    void write(Databases all) {
        if (entry.deadline() != Keyspace.NEVER) {
            long unixMillis = Expiry.PXAT.amount(entry.deadline(), all.get(database));
            agenda.out().unsignedByte(DEADLINE_MILLIS).littleEndian(unixMillis, Long.BYTES);
        }
        switch (entry.type()) {
            case STRING -> begin(RdbType.STRING).string(entry.value());
            case LONG_STRING -> longString(string(all).size());
            case LIST -> collection(RdbType.LIST, new ElementList(tree(all)).size(), this::list);
            case SET -> collection(RdbType.SET, new MemberSet(tree(all)).size(), this::set);
            case HASH -> collection(RdbType.HASH, new Hash(tree(all)).size(), this::hash);
            case ZSET -> collection(RdbType.ZSET, new SortedSet(tree(all)).size(), this::sortedSet);
            case STREAM -> {
                begin(RdbType.STREAM);
                new RdbStream(agenda, database, entry.key()).write(all);
            }
        }
    }

    private RdbOutput begin(RdbType type) {
        return agenda.out().unsignedByte(type.code()).string(entry.key());
    }

    private void longString(int size) {
        begin(RdbType.STRING).number(size);
        int part = StoredString.PART_BYTES;
        agenda.thenEach((size + part - 1L) / part, (all, index) -> {
            int from = Math.toIntExact(index * part);
            agenda.out().raw(string(all).read(from, Math.min(size, from + part)));
        });
    }

    private void collection(RdbType type, long size, RdbAgenda.Elements elements) {
        begin(type).number(size);
        agenda.thenAll(size, elements);
    }

    private void list(Databases all, long first, BooleanSupplier onWritten) {
        new ElementList(tree(all)).forEachFrom(first, element -> write(element, onWritten));
    }

    private void set(Databases all, long first, BooleanSupplier onWritten) {
        new MemberSet(tree(all)).forEachFrom(first, member -> write(member, onWritten));
    }

    private void hash(Databases all, long first, BooleanSupplier onWritten) {
        new Hash(tree(all)).forEachFrom(first, (field, value) -> {
            agenda.out().string(field);
            return write(value, onWritten);
        });
    }

    /** From the highest score down, which Redis loads fastest. */
    private void sortedSet(Databases all, long first, BooleanSupplier onWritten) {
        SortedSet set = new SortedSet(tree(all));
        set.visit(new Ranks(0, set.size() - first), true, each -> {
            agenda.out().string(each.member()).littleEndian(Double.doubleToLongBits(each.score()), Double.BYTES);
            return onWritten.getAsBoolean();
        });
    }

    private boolean write(Bytes string, BooleanSupplier onWritten) {
        agenda.out().string(string);
        return onWritten.getAsBoolean();
    }

    private StoredString string(Databases all) {
        return new StoredString(all.get(database), entry.key(), entry);
    }

    private Tree tree(Databases all) {
        return all.get(database).view(entry);
    }
}
