package io.quorate.kv.resp.program.stream;

import static io.quorate.kv.resp.program.data.DataCommand.read;
import static io.quorate.kv.resp.program.data.DataCommand.write;

import io.quorate.api.Bytes;
import io.quorate.kv.resp.program.data.DataCommand;
import io.quorate.kv.resp.program.data.Database;
import io.quorate.kv.resp.program.wire.Reply;
import io.quorate.kv.resp.program.wire.RespError;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/** XREAD and XREADGROUP. An instance runs one request. */
final class ReadCommands {

    /**
     * The size at which a reply stops taking more entries, for XREAD with BLOCK and for XREADGROUP with {@code >}. Such
     * clients read in a loop, so they get the rest later. Without this cap, a long backlog would make each of their
     * requests exceed the reply limit and fail.
     */
    private static final int FULL_BYTES = 4 << 20;

    /** The id that stands for {@code >}, with which XREADGROUP requests the entries that were never delivered. */
    private static final StreamId UNDELIVERED = StreamId.MAX;

    /** One stream of a request, and the id after which it is read. */
    private record Source(StoredStream stream, StreamId after) {}

    private final Database db;
    private final StreamRead read;
    private final Reply reply;
    private final Elements served;

    private ReadCommands(Database db, StreamRead read, Reply reply) {
        this.db = db;
        this.read = read;
        this.reply = reply;
        this.served = new Elements(db.budget(), reply);
    }

    static List<DataCommand> all() {
        DataCommand.Handler handler =
                (db, request, reply) -> new ReadCommands(db, StreamRead.parse(request), reply).run();
        return List.of(read("xread", -4, handler), write("xreadgroup", -7, handler));
    }

    private void run() {
        List<Source> sources = new ArrayList<>();
        for (int i = 0; i < read.keys().size(); i++) {
            sources.add(
                    source(new StoredStream(db, read.keys().get(i)), read.ids().get(i)));
        }
        ConsumerGroup.checkName(db, read.consumer());
        sources.forEach(this::serve);
        if (served.count() == 0) {
            reply.nilArray();
        } else if (reply.isResp3()) {
            served.writeContents(reply.map(served.count()));
        } else {
            served.writeArray(reply);
        }
    }

    private Source source(StoredStream stream, Bytes id) {
        Bytes group = read.group();
        if (group != null && stream.group(group) == null) {
            throw new RespError(
                    ConsumerGroup.missingKeyOrGroup(stream.key(), group) + " in XREADGROUP with GROUP option");
        }
        if (IdSyntax.is(id, '$')) {
            if (group != null) {
                throw new RespError("ERR The $ ID is meaningless in the context of XREADGROUP: you want to read"
                        + " the history of this consumer by specifying a proper ID, or use the >"
                        + " ID to get new messages. The $ ID would just return an empty result"
                        + " set.");
            }
            return new Source(stream, stream.header().lastId());
        }
        if (IdSyntax.is(id, '>') && group == null) {
            throw new RespError("ERR The > ID can be specified only when calling XREADGROUP using the GROUP"
                    + " <group> <consumer> option.");
        }
        return new Source(stream, IdSyntax.is(id, '>') ? UNDELIVERED : IdSyntax.id(id));
    }

    private void serve(Source source) {
        StoredStream stream = source.stream();
        // Reload the group: if the request names this stream twice, the first read has changed it.
        ConsumerGroup group = read.group() == null ? null : stream.group(read.group());
        Elements entries = new Elements(db.budget(), reply);
        boolean isHistory = group != null && !source.after().equals(UNDELIVERED);
        if (group == null) {
            collect(stream, source.after(), read.blockMillis() != StreamRead.NOT_BLOCKING, entries);
        } else if (isHistory) {
            redeliver(stream, group, source.after(), entries);
        } else {
            deliver(stream, group, entries);
        }
        if (entries.count() > 0 || isHistory) {
            Reply pair = reply.isResp3() ? served.add() : served.add().array(2);
            entries.writeArray(pair.bulk(stream.key()));
        }
    }

    /** Writes the entries after an id, and returns their ids. */
    private List<StreamId> collect(StoredStream stream, StreamId after, boolean mayEndEarly, Elements entries) {
        List<StreamId> ids = new ArrayList<>();
        stream.forEach(stream.entries().after(after).first(read.count()), false, entry -> {
            if (mayEndEarly && served.bytes() + entries.bytes() >= FULL_BYTES) {
                return false;
            }
            entry.write(entries.add(), db.budget());
            return ids.add(entry.id());
        });
        return ids;
    }

    private void deliver(StoredStream stream, ConsumerGroup group, Elements entries) {
        ConsumerGroup.Position position = group.position();
        List<StreamId> ids = collect(stream, position.lastDeliveredId(), true, entries);
        if (ids.isEmpty()) {
            return;
        }
        group.touchConsumer(stream, read.consumer());
        Progress progress = stream.progress();
        for (StreamId id : ids) {
            position = progress.afterReading(position, id);
            if (read.needsAcknowledgement()) {
                group.putPending(new PendingEntry(id, read.consumer(), stream.nowMillis(), 1));
            }
        }
        group.moveTo(position);
    }

    /** Delivers the consumer's pending entries again. A deleted entry is returned with nil instead of its fields. */
    private void redeliver(StoredStream stream, ConsumerGroup group, StreamId after, Elements entries) {
        group.touchConsumer(stream, read.consumer());
        Section owned = group.pendingOf(read.consumer());
        Section.Range range = owned.after(after).first(read.count());
        // The loop rewrites pending entries, but their consumer stays the same. So no entry moves,
        // and the indexes stay valid.
        for (long index = range.from(); index < range.to(); index++) {
            StreamId id = owned.idAt(index);
            StreamEntry entry = stream.get(id);
            if (entry == null) {
                entries.add().array(2).bulk(id.toString()).nilArray();
            } else {
                entry.write(entries.add(), db.budget());
                long deliveries = Objects.requireNonNull(group.findPending(id)).deliveries();
                group.putPending(new PendingEntry(id, read.consumer(), stream.nowMillis(), deliveries + 1));
            }
        }
    }
}
