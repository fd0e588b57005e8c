package io.quorate.kv.resp.program.string;

import static io.quorate.kv.resp.program.data.DataCommand.read;
import static io.quorate.kv.resp.program.data.DataCommand.search;
import static io.quorate.kv.resp.program.data.DataCommand.write;

import io.quorate.api.Bytes;
import io.quorate.kv.program.Keyspace;
import io.quorate.kv.resp.program.data.DataCommand;
import io.quorate.kv.resp.program.data.Database;
import io.quorate.kv.resp.program.data.Entry;
import io.quorate.kv.resp.program.data.EventClass;
import io.quorate.kv.resp.program.data.Expiry;
import io.quorate.kv.resp.program.data.Span;
import io.quorate.kv.resp.program.data.StoredString;
import io.quorate.kv.resp.program.data.Type;
import io.quorate.kv.resp.program.wire.Pieces;
import io.quorate.kv.resp.program.wire.Reply;
import io.quorate.kv.resp.program.wire.Request;
import io.quorate.kv.resp.program.wire.RespError;
import java.util.List;

/** The commands that read and write strings. */
public final class StringCommands {

    private StringCommands() {}

    public static List<DataCommand> all() {
        return List.of(
                read("get", 2, (db, request, reply) -> db.string(request.get(1)).writeTo(reply)),
                read("mget", -2, StringCommands::getMany),
                read("strlen", 2, StringCommands::length),
                read("getrange", 4, StringCommands::getRange),
                read("substr", 4, StringCommands::getRange),
                search("lcs", -3, CommonSubsequence::run),
                write("set", -3, StringCommands::set),
                write("setnx", 3, StringCommands::setAllIfAbsent),
                write("setex", 4, setExpiring(Expiry.EX)),
                write("psetex", 4, setExpiring(Expiry.PX)),
                write("mset", -3, StringCommands::setAll),
                write("msetnx", -3, StringCommands::setAllIfAbsent),
                write("getset", 3, StringCommands::getAndSet),
                write("getdel", 2, StringCommands::getAndDelete),
                write("getex", -2, StringCommands::getAndExpire),
                write("append", 3, StringCommands::append),
                write("setrange", 4, StringCommands::setRange));
    }

    private static void getMany(Database db, Request request, Reply reply) {
        reply.array(request.size() - 1);
        for (Bytes key : request.from(1)) {
            Entry entry = db.get(key);
            new StoredString(db, key, entry != null && entry.type().isString() ? entry : null).writeTo(reply);
            db.budget().checkReplySize(reply.size());
        }
    }

    private static void length(Database db, Request request, Reply reply) {
        reply.integer(db.string(request.get(1)).size());
    }

    private static void getRange(Database db, Request request, Reply reply) {
        long start = request.integer(2);
        long end = request.integer(3);
        StoredString value = db.string(request.get(1));
        Span span = Span.within(value.size(), start, end);
        reply.bulkOf(
                span.isEmpty() || Span.isReversed(start, end)
                        ? new Pieces()
                        : value.forReply((int) span.first(), (int) span.last() + 1));
    }

    private static void set(Database db, Request request, Reply reply) {
        SetOptions options = SetOptions.ofSet(request);
        long deadline = options.deadline(request, db);
        Bytes key = request.get(1);
        StoredString old = options.get() ? db.string(key) : null;
        if (old != null) {
            old.writeTo(reply);
        }
        boolean sets = options.condition().isEmpty()
                || options.condition().equals("xx") == (old != null ? old.exists() : db.has(key));
        if (sets && options.lifetime().equals("keepttl")) {
            db.update(key, request.get(2));
            db.announce(EventClass.STRING, "set", key);
        } else if (sets) {
            put(db, key, request.get(2), deadline);
        }
        if (old == null && sets) {
            reply.ok();
        } else if (old == null) {
            reply.nil();
        }
    }

    private static void put(Database db, Bytes key, Bytes value, long deadline) {
        db.put(key, value, deadline);
        db.announce(EventClass.STRING, "set", key);
        if (deadline != Keyspace.NEVER) {
            db.announce(EventClass.GENERIC, "expire", key);
        }
        if (deadline <= db.nowMillis()) {
            db.announce(EventClass.EXPIRED, "expired", key);
        }
    }

    private static DataCommand.Handler setExpiring(Expiry expiry) {
        return (db, request, reply) -> {
            put(db, request.get(1), request.get(3), expiry.positiveDeadline(request, 2, db));
            reply.ok();
        };
    }

    private static void setAll(Database db, Request request, Reply reply) {
        checkPairs(db, request);
        putPairs(db, request);
        reply.ok();
    }

    private static void setAllIfAbsent(Database db, Request request, Reply reply) {
        checkPairs(db, request);
        boolean absent = true;
        for (int i = 1; absent && i < request.size(); i += 2) {
            absent = !db.has(request.get(i));
        }
        if (absent) {
            putPairs(db, request);
        }
        reply.flag(absent);
    }

    private static void checkPairs(Database db, Request request) {
        if (request.size() % 2 == 0) {
            throw RespError.arity(request.word(0));
        }
        for (int i = 1; i < request.size(); i += 2) {
            db.checkSizeLimits(request.get(i), request.get(i + 1).size());
        }
    }

    private static void putPairs(Database db, Request request) {
        for (int i = 1; i < request.size(); i += 2) {
            put(db, request.get(i), request.get(i + 1), Keyspace.NEVER);
        }
    }

    private static void getAndSet(Database db, Request request, Reply reply) {
        db.string(request.get(1)).writeTo(reply);
        putPairs(db, request);
    }

    private static void getAndDelete(Database db, Request request, Reply reply) {
        db.string(request.get(1)).writeTo(reply);
        db.deleteAndAnnounce(request.get(1));
    }

    private static void getAndExpire(Database db, Request request, Reply reply) {
        SetOptions options = SetOptions.ofGetEx(request);
        Entry entry = db.get(request.get(1), Type.STRING);
        if (entry == null) {
            reply.nil();
            return;
        }
        long deadline = options.deadline(request, db);
        boolean persists = options.lifetime().equals("persist") && entry.deadline() != Keyspace.NEVER;
        new StoredString(db, entry.key(), entry).writeTo(reply);
        if (persists || deadline != Keyspace.NEVER) {
            db.setDeadline(entry, deadline);
            db.announceDeadline(entry.key(), deadline);
        }
    }

    private static void append(Database db, Request request, Reply reply) {
        StoredString value = db.string(request.get(1));
        value.write(value.size(), request.get(2));
        value.save("append");
        reply.integer(value.size());
    }

    private static void setRange(Database db, Request request, Reply reply) {
        long offset = Math.min(request.integer(2), Integer.MAX_VALUE);
        if (offset < 0) {
            throw new RespError("ERR offset is out of range");
        }
        Bytes key = request.get(1);
        Bytes patch = request.get(3);
        if (patch.isEmpty()) {
            length(db, request, reply);
            return;
        }
        StoredString value = db.string(key);
        db.checkSizeLimits(key, offset + patch.size());
        value.write((int) offset, patch);
        value.save("setrange");
        reply.integer(value.size());
    }
}
