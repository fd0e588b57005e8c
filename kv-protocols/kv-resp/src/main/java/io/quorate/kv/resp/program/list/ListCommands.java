package io.quorate.kv.resp.program.list;

import static io.quorate.kv.resp.program.data.DataCommand.read;
import static io.quorate.kv.resp.program.data.DataCommand.search;
import static io.quorate.kv.resp.program.data.DataCommand.write;

import io.quorate.api.Bytes;
import io.quorate.kv.resp.program.data.DataCommand;
import io.quorate.kv.resp.program.data.Database;
import io.quorate.kv.resp.program.data.EventClass;
import io.quorate.kv.resp.program.data.Span;
import io.quorate.kv.resp.program.data.Tree;
import io.quorate.kv.resp.program.data.Type;
import io.quorate.kv.resp.program.wire.Reply;
import io.quorate.kv.resp.program.wire.Request;
import io.quorate.kv.resp.program.wire.RespError;
import java.util.List;
import java.util.stream.Stream;

/** The commands on lists. Those that push and pop are in {@link QueueCommands}. */
public final class ListCommands {

    private ListCommands() {}

    public static List<DataCommand> all() {
        return Stream.concat(
                        QueueCommands.all().stream(),
                        Stream.of(
                                read("llen", 2, ListCommands::length),
                                read("lindex", 3, ListCommands::get),
                                read("lrange", 4, ListCommands::range),
                                search("lpos", -3, Positions::run),
                                write("lset", 4, ListCommands::set),
                                write("linsert", 5, ListCommands::insert),
                                write("lrem", 4, ListCommands::remove),
                                write("ltrim", 4, ListCommands::trim)))
                .toList();
    }

    private static Tree open(Database db, Request request) {
        return db.tree(request.get(1), Type.LIST);
    }

    private static void length(Database db, Request request, Reply reply) {
        reply.integer(open(db, request).size());
    }

    private static void get(Database db, Request request, Reply reply) {
        Tree list = open(db, request);
        long index = list.isEmpty() ? -1 : index(list, request.integer(2));
        reply.bulk(index < 0 ? null : list.at(index).value());
    }

    /** Resolves a client's index, which may count from the end. The result is negative if the index is out of range. */
    private static long index(Tree list, long index) {
        if (index < 0) {
            return list.size() + index;
        }
        return index < list.size() ? index : -1;
    }

    /**
     * Parses {@code key start stop}. Unlike in GETRANGE on a string, a stop before the first element selects nothing.
     */
    private static Span span(Database db, Request request) {
        long start = request.integer(2);
        long stop = request.integer(3);
        long size = open(db, request).size();
        Span span = Span.within(size, start, stop);
        return span.isEmpty() || stop < -size ? new Span(0, -1) : span;
    }

    private static void range(Database db, Request request, Reply reply) {
        Span span = span(db, request);
        reply.array((int) (span.last() + 1 - span.first()));
        open(db, request)
                .forEach(
                        span.first(),
                        span.last() + 1,
                        false,
                        (key, element) -> db.budget().addTo(reply, element));
    }

    private static void set(Database db, Request request, Reply reply) {
        Tree list = open(db, request);
        if (list.isEmpty()) {
            throw new RespError("ERR no such key");
        }
        long index = index(list, request.integer(2));
        if (index < 0) {
            throw new RespError("ERR index out of range");
        }
        db.checkElementSize(request.get(3));
        list.set(index, request.get(3));
        db.announce(EventClass.LIST, "lset", request.get(1));
        reply.ok();
    }

    private static void insert(Database db, Request request, Reply reply) {
        int offset = switch (request.word(2)) {
            case "before" -> 0;
            case "after" -> 1;
            default -> throw RespError.syntax();
        };
        Tree list = open(db, request);
        long pivot = new ElementList(list).indexOf(request.get(3));
        if (pivot < 0) {
            reply.integer(list.isEmpty() ? 0 : -1);
            return;
        }
        db.checkElementSize(request.get(4));
        list.insert(pivot + offset, request.get(4));
        db.announce(EventClass.LIST, "linsert", request.get(1));
        reply.integer(list.size());
    }

    private static void remove(Database db, Request request, Reply reply) {
        long count = request.integer(2);
        long countMax = count == 0 || count == Long.MIN_VALUE ? Long.MAX_VALUE : Math.abs(count);
        long removed = new ElementList(open(db, request)).remove(End.ofSign(count), countMax, request.get(3));
        if (removed > 0) {
            db.announce(EventClass.LIST, "lrem", request.get(1));
        }
        reply.integer(removed);
    }

    private static void trim(Database db, Request request, Reply reply) {
        Span kept = span(db, request);
        Bytes key = request.get(1);
        Tree list = open(db, request);
        reply.ok();
        if (list.isEmpty()) {
            return;
        }
        db.announce(EventClass.LIST, "ltrim", key);
        if (kept.isEmpty()) {
            db.deleteAndAnnounce(key);
        } else if (kept.last() + 1 - kept.first() == list.size()) {
            db.touch(key);
        } else {
            list.removeRange(kept.last() + 1, list.size());
            list.removeRange(0, kept.first());
        }
    }
}
