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
import io.quorate.kv.resp.program.data.Type;
import io.quorate.kv.resp.program.wire.Reply;
import io.quorate.kv.resp.program.wire.Request;
import io.quorate.kv.resp.program.wire.RespError;
import java.util.List;

/** The commands that read and write strings. */
public final class StringCommands {

    private StringCommands() {}

    public static List<DataCommand> all() {
        return List.of(
                read("get", 2, (db, request, reply) -> reply.bulk(db.value(request.get(1)))),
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
            db.budget()
                    .addTo(
                            reply,
                            entry != null && entry.type() == Type.STRING ? entry.value() : null);
        }
    }

    private static void length(Database db, Request request, Reply reply) {
        reply.integer(db.valueOrEmpty(request.get(1)).size());
    }

    private static void getRange(Database db, Request request, Reply reply) {
        long start = request.integer(2);
        long end = request.integer(3);
        Bytes value = db.valueOrEmpty(request.get(1));
        Span span = Span.within(value.size(), start, end);
        reply.bulk(
                span.isEmpty() || Span.isReversed(start, end)
                        ? Bytes.EMPTY
                        : value.slice((int) span.first(), (int) span.last() + 1));
    }

    private static void set(Database db, Request request, Reply reply) {
        SetOptions options = SetOptions.ofSet(request);
        long deadline = options.deadline(request, db);
        Bytes key = request.get(1);
        Bytes old = options.get() ? db.value(key) : null;
        boolean sets =
                options.condition().isEmpty()
                        || options.condition().equals("xx")
                                == (options.get() ? old != null : db.has(key));
        if (sets && options.lifetime().equals("keepttl")) {
            db.update(key, request.get(2));
            db.announce(EventClass.STRING, "set", key);
        } else if (sets) {
            put(db, key, request.get(2), deadline);
        }
        if (options.get()) {
            reply.bulk(old);
        } else if (sets) {
            reply.ok();
        } else {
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
        reply.bulk(db.value(request.get(1)));
        putPairs(db, request);
    }

    private static void getAndDelete(Database db, Request request, Reply reply) {
        reply.bulk(db.value(request.get(1)));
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
        boolean persists =
                options.lifetime().equals("persist") && entry.deadline() != Keyspace.NEVER;
        if (persists || deadline != Keyspace.NEVER) {
            db.put(entry.key(), entry.value(), deadline);
            db.announceDeadline(entry.key(), deadline);
        }
        reply.bulk(entry.value());
    }

    private static void append(Database db, Request request, Reply reply) {
        Bytes value = db.valueOrEmpty(request.get(1)).concat(request.get(2));
        db.update(request.get(1), value);
        db.announce(EventClass.STRING, "append", request.get(1));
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
        byte[] value = db.padded(key, db.valueOrEmpty(key), offset + patch.size());
        patch.copyTo(value, (int) offset);
        db.update(key, Bytes.wrap(value));
        db.announce(EventClass.STRING, "setrange", key);
        reply.integer(value.length);
    }
}
