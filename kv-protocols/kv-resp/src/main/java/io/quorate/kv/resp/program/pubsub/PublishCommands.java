package io.quorate.kv.resp.program.pubsub;

import static io.quorate.kv.resp.program.data.DataCommand.read;
import static io.quorate.kv.resp.program.data.DataCommand.write;

import io.quorate.api.Bytes;
import io.quorate.kv.resp.program.data.DataCommand;
import io.quorate.kv.resp.program.data.Database;
import io.quorate.kv.resp.program.data.Event;
import io.quorate.kv.resp.program.data.Fix;
import io.quorate.kv.resp.program.wire.Reply;
import io.quorate.kv.resp.program.wire.Request;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.function.BiFunction;

/** Publishing. Before {@link Fix#SUBSCRIBER_COUNTS}, the program knows no subscribers. */
public final class PublishCommands {

    private PublishCommands() {}

    public static List<DataCommand> all() {
        return List.of(
                write("publish", 3, publisher(SubscriptionKind.CHANNEL, Event.Message::new)),
                write("spublish", 3, publisher(SubscriptionKind.SHARD_CHANNEL, Event.ShardMessage::new)),
                read("subscribe", 1, PublishCommands::version));
    }

    private static DataCommand.Handler publisher(SubscriptionKind kind, BiFunction<Bytes, Bytes, Event> message) {
        return (db, request, reply) -> {
            db.budget().changed(request.bytes());
            db.all()
                    .context()
                    .emit(message.apply(request.get(1), request.get(2)).encode());
            reply.integer(
                    db.all().has(Fix.SUBSCRIBER_COUNTS) ? new StoredCounts(db).receivers(kind, request.get(1)) : 0);
        };
    }

    /** Returns the store's current version as raw bytes. The front end starts a new subscription after that version. */
    private static void version(Database db, Request request, Reply reply) {
        reply.raw(Bytes.wrap(ByteBuffer.allocate(Long.BYTES)
                .putLong(db.all().context().version())
                .array()));
    }
}
