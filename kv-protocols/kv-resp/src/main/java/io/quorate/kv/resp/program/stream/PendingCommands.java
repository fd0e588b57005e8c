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
import org.jspecify.annotations.Nullable;

/** XACK and XPENDING. */
final class PendingCommands {

    /** The extended form of XPENDING; {@code consumer} is null for all consumers. */
    private record Listing(
            long idleMillisMin,
            long count,
            StreamId first,
            StreamId last,
            @Nullable Bytes consumer) {

        static Listing parse(Request request) {
            if (request.size() < 6 || request.size() > 9) {
                throw RespError.syntax();
            }
            boolean hasIdle = request.word(3).equals("idle");
            int start = hasIdle ? 5 : 3;
            return new Listing(
                    hasIdle ? request.integer(4) : 0,
                    request.integer(start + 2),
                    IdSyntax.start(request.get(start)),
                    IdSyntax.end(request.get(start + 1)),
                    start + 3 < request.size() ? request.get(start + 3) : null);
        }
    }

    private PendingCommands() {}

    static List<DataCommand> all() {
        return List.of(write("xack", -4, PendingCommands::acknowledge), read("xpending", -3, PendingCommands::pending));
    }

    private static void acknowledge(Database db, Request request, Reply reply) {
        ConsumerGroup group = new StoredStream(db, request.get(1)).group(request.get(2));
        long acknowledged = 0;
        if (group != null) {
            for (StreamId id : IdSyntax.ids(request.from(3))) {
                acknowledged += group.acknowledge(id) ? 1 : 0;
            }
        }
        reply.integer(acknowledged);
    }

    private static void pending(Database db, Request request, Reply reply) {
        Listing listing = request.size() == 3 ? null : Listing.parse(request);
        StoredStream stream = new StoredStream(db, request.get(1));
        ConsumerGroup group = ConsumerGroup.required(stream, request);
        Elements elements = new Elements(db.budget(), reply);
        if (listing == null) {
            summarize(group, elements, reply);
        } else {
            list(group, listing, stream.nowMillis(), elements);
            elements.writeArray(reply);
        }
    }

    private static void summarize(ConsumerGroup group, Elements owners, Reply reply) {
        Section.Range all = group.pending().all();
        reply.array(4).integer(all.size());
        if (all.size() == 0) {
            reply.nil().nil().nilArray();
            return;
        }
        reply.bulk(group.pending().idAt(all.from()).toString());
        reply.bulk(group.pending().idAt(all.to() - 1).toString());
        group.forEachConsumer((name, seenMillis) -> {
            long count = group.pendingOf(name).all().size();
            if (count > 0) {
                owners.add().array(2).bulk(name).bulk(Long.toString(count));
            }
        });
        owners.writeArray(reply);
    }

    private static void list(ConsumerGroup group, Listing listing, long nowMillis, Elements found) {
        Bytes consumer = listing.consumer();
        Section section = consumer == null ? group.pending() : group.pendingOf(consumer);
        group.forEachPending(section, section.between(listing.first(), listing.last()), entry -> {
            long idleMillis = entry.idleMillis(nowMillis);
            if (found.count() < listing.count() && idleMillis >= listing.idleMillisMin()) {
                found.add()
                        .array(4)
                        .bulk(entry.id().toString())
                        .bulk(entry.consumer())
                        .integer(idleMillis)
                        .integer(entry.deliveries());
            }
            return found.count() < listing.count();
        });
    }
}
