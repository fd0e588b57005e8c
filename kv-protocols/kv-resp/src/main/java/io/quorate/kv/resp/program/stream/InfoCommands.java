package io.quorate.kv.resp.program.stream;

import static io.quorate.kv.resp.program.data.DataCommand.read;

import io.quorate.api.Bytes;
import io.quorate.kv.resp.program.data.Budget;
import io.quorate.kv.resp.program.data.DataCommand;
import io.quorate.kv.resp.program.data.Database;
import io.quorate.kv.resp.program.data.Entry;
import io.quorate.kv.resp.program.data.Type;
import io.quorate.kv.resp.program.wire.Reply;
import io.quorate.kv.resp.program.wire.Request;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The subcommands of XINFO. */
final class InfoCommands {

    private static final long FULL_COUNT_DEFAULT = 10;

    private InfoCommands() {}

    static List<DataCommand> all() {
        return List.of(
                read("xinfo|stream", -3, InfoCommands::stream),
                read("xinfo|groups", 3, InfoCommands::groups),
                read("xinfo|consumers", 4, InfoCommands::consumers),
                read("xinfo|lastids", -3, InfoCommands::lastIds),
                read("xinfo|undelivered", 4, InfoCommands::undelivered));
    }

    /** Answers whether a group has undelivered entries. Unlike XREADGROUP, this is a read. */
    private static void undelivered(Database db, Request request, Reply reply) {
        StoredStream stream = StoredStream.existing(db, request.get(2));
        ConsumerGroup group = ConsumerGroup.requiredBySubcommand(stream, request);
        reply.flag(stream.entries().after(group.position().lastDeliveredId()).size() > 0);
    }

    /** Lists the id that {@code $} stands for in each key; 0-0 if the key is not a stream. */
    private static void lastIds(Database db, Request request, Reply reply) {
        reply.array(request.size() - 2);
        for (Bytes key : request.from(2)) {
            Entry entry = db.get(key);
            boolean isStream = entry != null && entry.type() == Type.STREAM;
            StreamId id = isStream ? new StoredStream(db, key).header().lastId() : StreamId.MIN;
            db.budget().checkReplySize(reply.bulk(id.toString()).size());
        }
    }

    private static void consumers(Database db, Request request, Reply reply) {
        StoredStream stream = StoredStream.existing(db, request.get(2));
        ConsumerGroup group = ConsumerGroup.requiredBySubcommand(stream, request);
        Elements consumers = new Elements(db.budget(), reply);
        group.forEachConsumer((name, seenMillis) -> {
            Reply out = consumers.add().map(3).bulk("name").bulk(name);
            out.bulk("pending").integer(group.pendingOf(name).all().size());
            out.bulk("idle").integer(Math.max(0, stream.nowMillis() - seenMillis));
        });
        consumers.writeArray(reply);
    }

    private static void groups(Database db, Request request, Reply reply) {
        StoredStream stream = StoredStream.existing(db, request.get(2));
        Progress progress = stream.progress();
        Elements groups = new Elements(db.budget(), reply);
        stream.forEachGroup(group -> {
            Reply out = groups.add().map(6).bulk("name").bulk(group.name());
            out.bulk("consumers").integer(group.consumerCount());
            out.bulk("pending").integer(group.pending().all().size());
            writePosition(group.position(), progress, out);
        });
        groups.writeArray(reply);
    }

    private static void writePosition(ConsumerGroup.Position position, Progress progress, Reply reply) {
        reply.bulk("last-delivered-id").bulk(position.lastDeliveredId().toString());
        reply.bulk("entries-read");
        if (position.entriesRead() == Progress.UNKNOWN) {
            reply.nil();
        } else {
            reply.integer(position.entriesRead());
        }
        reply.bulk("lag");
        progress.lag(position).ifPresentOrElse(reply::integer, reply::nil);
    }

    private static void stream(Database db, Request request, Reply reply) {
        StoredStream stream = StoredStream.existing(db, request.get(2));
        if (request.size() > 3) {
            writeFull(stream, fullCount(request), reply);
            return;
        }
        writeCounters(stream, reply.map(10));
        reply.bulk("groups").integer(stream.groupCount());
        writeEntry(stream, 0, reply.bulk("first-entry"));
        writeEntry(stream, stream.length() - 1, reply.bulk("last-entry"));
    }

    /** Parses {@code FULL [COUNT count]}, and returns the maximum length of each list in the reply. */
    private static long fullCount(Request request) {
        boolean hasCount = request.size() == 6 && request.word(4).equals("count");
        if (!request.word(3).equals("full") || (request.size() != 4 && !hasCount)) {
            throw GroupCommands.badSubcommand(request);
        }
        long count = hasCount ? request.integer(5) : -1;
        if (count < 0) {
            return FULL_COUNT_DEFAULT;
        }
        return count == 0 ? Long.MAX_VALUE : count;
    }

    private static void writeEntry(StoredStream stream, long index, Reply reply) {
        if (stream.length() == 0) {
            reply.nil();
        } else {
            stream.at(index).write(reply, stream.db().budget());
        }
    }

    /**
     * Writes the seven fields of XINFO STREAM about length and ids. The two that describe Redis's radix tree are
     * estimated from the number of blocks.
     */
    private static void writeCounters(StoredStream stream, Reply reply) {
        Header header = stream.header();
        long length = stream.length();
        long blocks = length == 0
                ? 0
                : Math.min(length, stream.at(length - 1).block() - stream.at(0).block() + 1);
        reply.bulk("length").integer(length);
        reply.bulk("radix-tree-keys").integer(blocks).bulk("radix-tree-nodes").integer(blocks + 1);
        reply.bulk("last-generated-id").bulk(header.lastId().toString());
        reply.bulk("max-deleted-entry-id").bulk(header.maxDeletedId().toString());
        reply.bulk("entries-added").integer(header.entriesAdded());
        reply.bulk("recorded-first-entry-id").bulk(stream.firstId().toString());
    }

    private static void writeFull(StoredStream stream, long count, Reply reply) {
        Budget budget = stream.db().budget();
        writeCounters(stream, reply.map(9));
        stream.write(stream.entries().all().first(count), false, reply.bulk("entries"));
        Progress progress = stream.progress();
        Elements groups = new Elements(budget, reply);
        stream.forEachGroup(group -> {
            Reply out = groups.add().map(7).bulk("name").bulk(group.name());
            writePosition(group.position(), progress, out);
            writePending(group, null, count, budget, out);
            writeConsumers(group, count, budget, out.bulk("consumers"));
        });
        groups.writeArray(reply.bulk("groups"));
    }

    private static void writeConsumers(ConsumerGroup group, long count, Budget budget, Reply reply) {
        Elements consumers = new Elements(budget, reply);
        group.forEachConsumer((name, seenMillis) -> {
            Reply out = consumers.add().map(4).bulk("name").bulk(name);
            out.bulk("seen-time").integer(seenMillis);
            writePending(group, name, count, budget, out);
        });
        consumers.writeArray(reply);
    }

    /**
     * Writes the count and the list of a consumer's pending entries, or of the whole group's if {@code consumer} is
     * null.
     */
    private static void writePending(
            ConsumerGroup group, @Nullable Bytes consumer, long count, Budget budget, Reply reply) {
        Section section = consumer == null ? group.pending() : group.pendingOf(consumer);
        Section.Range all = section.all();
        Elements listed = new Elements(budget, reply);
        group.forEachPending(section, all.first(count), entry -> {
            Reply out = listed.add().array(consumer == null ? 4 : 3);
            out.bulk(entry.id().toString());
            if (consumer == null) {
                out.bulk(entry.consumer());
            }
            out.integer(entry.deliveredMillis()).integer(entry.deliveries());
            return true;
        });
        listed.writeArray(reply.bulk("pel-count").integer(all.size()).bulk("pending"));
    }
}
