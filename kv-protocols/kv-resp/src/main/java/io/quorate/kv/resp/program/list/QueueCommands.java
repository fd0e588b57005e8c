package io.quorate.kv.resp.program.list;

import static io.quorate.kv.resp.program.data.DataCommand.write;

import io.quorate.api.Bytes;
import io.quorate.kv.resp.program.data.DataCommand;
import io.quorate.kv.resp.program.data.Database;
import io.quorate.kv.resp.program.data.Type;
import io.quorate.kv.resp.program.wire.Reply;
import io.quorate.kv.resp.program.wire.Request;
import io.quorate.kv.resp.program.wire.RespError;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The commands that push and pop at the ends of lists. A blocking command only checks its timeout here, and answers nil
 * if there is nothing to pop; the front end does the waiting.
 */
final class QueueCommands {

    private QueueCommands() {}

    static List<DataCommand> all() {
        return List.of(
                write("lpush", -3, push(End.LEFT, true)),
                write("rpush", -3, push(End.RIGHT, true)),
                write("lpushx", -3, push(End.LEFT, false)),
                write("rpushx", -3, push(End.RIGHT, false)),
                write("lpop", -2, pop(End.LEFT)),
                write("rpop", -2, pop(End.RIGHT)),
                write("blpop", -3, popFromFirstList(End.LEFT)),
                write("brpop", -3, popFromFirstList(End.RIGHT)),
                write("lmpop", -4, popManyFromFirstList(false)),
                write("blmpop", -5, popManyFromFirstList(true)),
                write("rpoplpush", 3, moveRightToLeft(false)),
                write("brpoplpush", 4, moveRightToLeft(true)),
                write("lmove", 5, moveBetweenEnds(false)),
                write("blmove", 6, moveBetweenEnds(true)));
    }

    private static ElementList open(Database db, Bytes key) {
        return new ElementList(db.tree(key, Type.LIST));
    }

    private static DataCommand.Handler push(End end, boolean creates) {
        return (db, request, reply) -> {
            ElementList list = new ElementList(db.treeToFill(request.get(1), Type.LIST));
            if (creates || !list.isEmpty()) {
                request.from(2).forEach(db::checkElementSize);
                request.from(2).forEach(element -> list.push(end, element));
                end.announcePush(db, request.get(1));
            }
            reply.integer(list.size());
        };
    }

    private static DataCommand.Handler pop(End end) {
        return (db, request, reply) -> {
            if (request.size() > 3) {
                throw RespError.arity(request.word(0));
            }
            Bytes key = request.get(1);
            if (request.size() == 2) {
                reply.bulk(open(db, key).isEmpty() ? null : popOne(db, key, end));
                return;
            }
            long count = request.count(2);
            if (open(db, key).isEmpty()) {
                reply.nilArray();
            } else {
                popMany(db, key, end, count, reply);
            }
        };
    }

    private static Bytes popOne(Database db, Bytes key, End end) {
        Bytes element = open(db, key).pop(end);
        end.announcePop(db, key);
        return element;
    }

    private static void popMany(Database db, Bytes key, End end, long countMax, Reply reply) {
        ElementList list = open(db, key);
        long count = Math.min(countMax, list.size());
        reply.array((int) count);
        if (count > 0) {
            list.forEach(end, count, element -> db.budget().addTo(reply, element));
            list.drop(end, count);
            end.announcePop(db, key);
        }
    }

    private static @Nullable Bytes firstList(Database db, List<Bytes> keys) {
        for (Bytes key : keys) {
            if (!open(db, key).isEmpty()) {
                return key;
            }
        }
        return null;
    }

    private static DataCommand.Handler popFromFirstList(End end) {
        return (db, request, reply) -> {
            request.timeoutFromSeconds(request.size() - 1);
            Bytes key = firstList(db, request.parts().subList(1, request.size() - 1));
            if (key == null) {
                reply.nilArray();
            } else {
                reply.array(2).bulk(key).bulk(popOne(db, key, end));
            }
        };
    }

    private static DataCommand.Handler popManyFromFirstList(boolean hasTimeout) {
        int firstKey = hasTimeout ? 3 : 2;
        return (db, request, reply) -> {
            long keys = request.integer(firstKey - 1, 1, Long.MAX_VALUE, "ERR numkeys should be greater than 0");
            int afterKeys = firstKey + (int) Math.min(keys, request.size());
            End end = End.parse(request, afterKeys);
            long count = countOption(request, afterKeys + 1);
            if (hasTimeout) {
                request.timeoutFromSeconds(1);
            }
            Bytes key = firstList(db, request.parts().subList(firstKey, afterKeys));
            if (key == null) {
                reply.nilArray();
            } else {
                popMany(db, key, end, count, reply.array(2).bulk(key));
            }
        };
    }

    /** Parses {@code [COUNT count]} at the end of a request. */
    private static long countOption(Request request, int at) {
        if (at == request.size()) {
            return 1;
        }
        if (!request.word(at).equals("count")) {
            throw RespError.syntax();
        }
        long count = request.integer(at + 1, 1, Long.MAX_VALUE, "ERR count should be greater than 0");
        if (at + 2 < request.size()) {
            throw RespError.syntax();
        }
        return count;
    }

    private static DataCommand.Handler moveRightToLeft(boolean hasTimeout) {
        return (db, request, reply) -> reply.bulk(move(db, request, End.RIGHT, End.LEFT, hasTimeout));
    }

    private static DataCommand.Handler moveBetweenEnds(boolean hasTimeout) {
        return (db, request, reply) ->
                reply.bulk(move(db, request, End.parse(request, 3), End.parse(request, 4), hasTimeout));
    }

    private static @Nullable Bytes move(Database db, Request request, End from, End to, boolean hasTimeout) {
        if (hasTimeout) {
            request.timeoutFromSeconds(request.size() - 1);
        }
        ElementList source = open(db, request.get(1));
        if (source.isEmpty()) {
            return null;
        }
        ElementList target = new ElementList(db.treeToFill(request.get(2), Type.LIST));
        Bytes element = source.pop(from);
        target.push(to, element);
        to.announcePush(db, request.get(2));
        from.announcePop(db, request.get(1));
        return element;
    }
}
