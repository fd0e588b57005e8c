package io.quorate.kv.resp.program.stream;

import static io.quorate.kv.resp.program.data.DataCommand.read;
import static io.quorate.kv.resp.program.data.DataCommand.write;

import io.quorate.api.Bytes;
import io.quorate.kv.resp.program.data.DataCommand;
import io.quorate.kv.resp.program.data.Database;
import io.quorate.kv.resp.program.wire.Reply;
import io.quorate.kv.resp.program.wire.Request;
import io.quorate.kv.resp.program.wire.RespError;
import java.util.List;
import java.util.stream.Stream;

/** The commands on streams. This class implements those that need no consumer group. */
public final class StreamCommands {

    private StreamCommands() {}

    public static List<DataCommand> all() {
        List<DataCommand> onEntries = List.of(
                write("xadd", -5, StreamCommands::add),
                write("xtrim", -4, StreamCommands::trim),
                write("xdel", -3, StreamCommands::delete),
                write("xsetid", -3, StreamCommands::setId),
                read("xlen", 2, StreamCommands::length),
                read("xrange", -4, (db, request, reply) -> range(db, request, reply, false)),
                read("xrevrange", -4, (db, request, reply) -> range(db, request, reply, true)));
        return Stream.of(
                        onEntries,
                        ReadCommands.all(),
                        GroupCommands.all(),
                        PendingCommands.all(),
                        ClaimCommands.all(),
                        InfoCommands.all())
                .flatMap(List::stream)
                .toList();
    }

    private static void add(Database db, Request request, Reply reply) {
        Trimming trimming = new Trimming();
        boolean creates = true;
        int at = 2;
        for (int before = 0; at > before && at < request.size(); ) {
            before = at;
            boolean isFlag = request.word(at).equals("nomkstream");
            creates &= !isFlag;
            at = isFlag ? at + 1 : trimming.parseOption(request, at);
        }
        NewId wanted = at < request.size() ? NewId.parse(request.get(at)) : null;
        trimming.check(false);
        int strings = request.size() - at - 1;
        if (wanted == null || strings < 2 || strings % 2 != 0) {
            throw RespError.arity("xadd");
        }
        if (wanted.isZero()) {
            throw new RespError("ERR The ID specified in XADD must be greater than 0-0");
        }
        StoredStream stream = new StoredStream(db, request.get(1));
        if (!creates && !stream.exists()) {
            reply.nil();
            return;
        }
        reply.bulk(append(stream, wanted, request.from(at + 1)).toString());
        trimming.apply(stream);
    }

    private static StreamId append(StoredStream stream, NewId wanted, List<Bytes> fieldsAndValues) {
        long sequenceMin = stream.db().all().context().restoredVersion();
        StreamId id = wanted.after(stream.header().lastId(), stream.nowMillis(), sequenceMin);
        fieldsAndValues.forEach(stream.db()::checkElementSize);
        if (stream.exists()) {
            stream.db().signalReady(stream.key());
        }
        stream.create();
        stream.append(id, fieldsAndValues);
        stream.announce("xadd");
        return id;
    }

    private static void trim(Database db, Request request, Reply reply) {
        Trimming trimming = new Trimming();
        int at = 2;
        while (at < request.size()) {
            int next = trimming.parseOption(request, at);
            if (next == at) {
                throw RespError.syntax();
            }
            at = next;
        }
        trimming.check(true);
        reply.integer(trimming.apply(new StoredStream(db, request.get(1))));
    }

    private static void delete(Database db, Request request, Reply reply) {
        StoredStream stream = new StoredStream(db, request.get(1));
        long deleted = 0;
        if (stream.exists()) {
            for (StreamId id : IdSyntax.ids(request.from(2))) {
                deleted += stream.delete(id) ? 1 : 0;
            }
        }
        if (deleted > 0) {
            stream.announce("xdel");
        }
        reply.integer(deleted);
    }

    private static void setId(Database db, Request request, Reply reply) {
        StreamId lastId = IdSyntax.id(request.get(2));
        long added = -1;
        StreamId maxDeletedId = StreamId.MIN;
        for (int i = 3; i < request.size(); i += 2) {
            switch (request.word(i)) {
                case "entriesadded" -> {
                    added = request.integer(i + 1);
                    require(added >= 0, "entries_added must be positive");
                }
                case "maxdeletedid" -> {
                    maxDeletedId = IdSyntax.id(request.get(i + 1));
                    require(
                            !maxDeletedId.isAfter(lastId),
                            "The ID specified in XSETID is smaller than the provided max_deleted_entry_id");
                }
                default -> throw RespError.syntax();
            }
        }
        setHeader(StoredStream.existing(db, request.get(1)), lastId, maxDeletedId, added);
        reply.ok();
    }

    /** Applies XSETID. If {@code maxDeletedId} is 0-0 or {@code added} is negative, that field keeps its old value. */
    private static void setHeader(StoredStream stream, StreamId lastId, StreamId maxDeletedId, long added) {
        long length = stream.length();
        require(
                length == 0 || !stream.entries().idAt(length - 1).isAfter(lastId),
                "The ID specified in XSETID is smaller than the target stream top item");
        require(
                added < 0 || added >= length,
                "The entries_added specified in XSETID is smaller than the target stream length");
        Header old = stream.header();
        stream.setHeader(new Header(
                lastId,
                maxDeletedId.equals(StreamId.MIN) ? old.maxDeletedId() : maxDeletedId,
                added < 0 ? old.entriesAdded() : added,
                old.block()));
        stream.announce("xsetid");
    }

    private static void require(boolean condition, String error) {
        if (!condition) {
            throw new RespError("ERR " + error);
        }
    }

    private static void length(Database db, Request request, Reply reply) {
        reply.integer(new StoredStream(db, request.get(1)).length());
    }

    private static void range(Database db, Request request, Reply reply, boolean backward) {
        StreamId first = IdSyntax.start(request.get(backward ? 3 : 2));
        StreamId last = IdSyntax.end(request.get(backward ? 2 : 3));
        long count = Long.MAX_VALUE;
        for (int i = 4; i < request.size(); i += 2) {
            if (!request.word(i).equals("count")) {
                throw RespError.syntax();
            }
            count = Math.max(0, request.integer(i + 1));
        }
        StoredStream stream = new StoredStream(db, request.get(1));
        if (count == 0 && stream.exists()) {
            reply.nilArray();
            return;
        }
        Section.Range range = stream.entries().between(first, last);
        stream.write(backward ? range.last(count) : range.first(count), backward, reply);
    }
}
