package io.quorate.kv.resp.program.zset;

import static io.quorate.kv.resp.program.data.DataCommand.write;

import io.quorate.api.Bytes;
import io.quorate.kv.resp.program.data.DataCommand;
import io.quorate.kv.resp.program.data.Database;
import io.quorate.kv.resp.program.data.Type;
import io.quorate.kv.resp.program.wire.Reply;
import io.quorate.kv.resp.program.wire.Request;
import io.quorate.kv.resp.program.wire.RespError;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The commands that remove the members with the lowest or highest scores. The blocking ones answer nil here if all
 * their keys are absent; the front end then waits, and runs them again.
 */
final class PopCommands {

    /** The keys and options of ZMPOP and BZMPOP. */
    private record MultiPop(List<Bytes> keys, boolean highest, long count) {

        static MultiPop parse(Request request, int index) {
            long keys = request.integer(index, 1, Long.MAX_VALUE, "ERR numkeys should be greater than 0");
            if (keys >= request.size() - index - 1) {
                throw RespError.syntax();
            }
            int side = index + 1 + (int) keys;
            boolean highest = request.word(side).equals("max");
            if (!highest && !request.word(side).equals("min")) {
                throw RespError.syntax();
            }
            long count = 1;
            if (request.size() > side + 1) {
                if (!request.word(side + 1).equals("count")) {
                    throw RespError.syntax();
                }
                count = request.integer(side + 2, 1, Long.MAX_VALUE, "ERR count should be greater than 0");
            }
            if (request.size() > side + 3) {
                throw RespError.syntax();
            }
            return new MultiPop(request.parts().subList(index + 1, side), highest, count);
        }

        void run(Database db, Reply reply) {
            Bytes key = firstFilled(db, keys);
            if (key == null) {
                reply.nilArray();
                return;
            }
            reply.array(2).bulk(key).array(available(db, key, count));
            pop(db, key, highest, count, each -> each.writeBoth(db.budget(), reply.array(2)));
        }
    }

    private PopCommands() {}

    static List<DataCommand> all() {
        return List.of(
                write("zpopmin", -2, popFromOne(false)),
                write("zpopmax", -2, popFromOne(true)),
                write("bzpopmin", -3, popFromFirst(false)),
                write("bzpopmax", -3, popFromFirst(true)),
                write(
                        "zmpop",
                        -4,
                        (db, request, reply) -> MultiPop.parse(request, 1).run(db, reply)),
                write("bzmpop", -5, PopCommands::multiPopWithTimeout));
    }

    private static DataCommand.Handler popFromOne(boolean highest) {
        return (db, request, reply) -> {
            if (request.size() > 3) {
                throw RespError.syntax();
            }
            Bytes key = request.get(1);
            if (request.size() == 3) {
                long count = request.count(2);
                reply.pairs(available(db, key, count));
                pop(db, key, highest, count, each -> each.write(db.budget(), reply, true));
            } else {
                reply.array(2 * available(db, key, 1));
                pop(db, key, highest, 1, each -> each.writeBoth(db.budget(), reply));
            }
        };
    }

    private static DataCommand.Handler popFromFirst(boolean highest) {
        return (db, request, reply) -> {
            request.timeoutFromSeconds(request.size() - 1);
            Bytes key = firstFilled(db, request.parts().subList(1, request.size() - 1));
            if (key == null) {
                reply.nilArray();
            } else {
                reply.array(3).bulk(key);
                pop(db, key, highest, 1, each -> each.writeBoth(db.budget(), reply));
            }
        };
    }

    private static void multiPopWithTimeout(Database db, Request request, Reply reply) {
        MultiPop pop = MultiPop.parse(request, 2);
        request.timeoutFromSeconds(1);
        pop.run(db, reply);
    }

    private static @Nullable Bytes firstFilled(Database db, List<Bytes> keys) {
        for (Bytes key : keys) {
            if (db.get(key, Type.ZSET) != null) {
                return key;
            }
        }
        return null;
    }

    /** The number of members to pop. The cap only prevents an overflow, since no reply can hold that many members. */
    private static int available(Database db, Bytes key, long count) {
        return (int) Math.min(Math.min(count, SortedSet.of(db, key).size()), Integer.MAX_VALUE / 2);
    }

    private static void pop(Database db, Bytes key, boolean highest, long count, Consumer<Scored> popped) {
        SortedSet set = SortedSet.of(db, key);
        Ranks ranks = set.all().limit(0, count, highest);
        set.forEach(ranks, highest, popped);
        SortedSet.remove(db, key, ranks, highest ? "zpopmax" : "zpopmin");
    }
}
