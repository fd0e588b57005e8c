package io.quorate.kv.resp.program.key;

import static io.quorate.kv.resp.program.data.DataCommand.read;
import static io.quorate.kv.resp.program.data.DataCommand.write;

import io.quorate.kv.resp.program.data.DataCommand;
import io.quorate.kv.resp.program.data.Database;
import io.quorate.kv.resp.program.data.Databases;
import io.quorate.kv.resp.program.data.Event;
import io.quorate.kv.resp.program.wire.Reply;
import io.quorate.kv.resp.program.wire.Request;
import io.quorate.kv.resp.program.wire.RespError;
import io.quorate.kv.resp.program.wire.Text;
import java.util.List;
import java.util.Set;

/**
 * The commands on entire databases, and the parts of INFO and WATCH that run in the {@code resp}
 * program. INFO and WATCH return raw bytes for the front end, not RESP replies.
 */
public final class DatabaseCommands {

    private DatabaseCommands() {}

    public static List<DataCommand> all() {
        return List.of(
                read("dbsize", 1, (db, request, reply) -> reply.integer(db.size())),
                read("info", -1, DatabaseCommands::sizes),
                read("watch", -2, DatabaseCommands::stamps),
                write("flushdb", -1, DatabaseCommands::flush),
                write("flushall", -1, DatabaseCommands::flushAll),
                write("swapdb", 3, DatabaseCommands::swap));
    }

    private static void sizes(Database db, Request request, Reply reply) {
        for (int i = 0; i < Databases.COUNT; i++) {
            Database each = db.all().get(i);
            if (each.size() > 0) {
                reply.raw(
                        Text.bytes(
                                "db"
                                        + i
                                        + ":keys="
                                        + each.size()
                                        + ",expires="
                                        + each.sizeWithDeadline()
                                        + ",avg_ttl=0\r\n"));
            }
        }
    }

    private static void stamps(Database db, Request request, Reply reply) {
        request.from(1).forEach(key -> reply.raw(db.stamp(key)));
    }

    private static void flush(Database db, Request request, Reply reply) {
        checkFlushMode(request);
        flushDatabase(db);
        reply.ok();
    }

    private static void flushAll(Database db, Request request, Reply reply) {
        checkFlushMode(request);
        for (int i = 0; i < Databases.COUNT; i++) {
            flushDatabase(db.all().get(i));
        }
        reply.ok();
    }

    private static void flushDatabase(Database db) {
        if (db.all().isTyped() && db.size() > 0) {
            signalReplaced(db.all(), db.index());
        }
        db.all().flush(db.index());
    }

    private static void signalReplaced(Databases all, int index) {
        all.signals().emit(new Event.Replaced(index));
    }

    private static void checkFlushMode(Request request) {
        if (request.size() > 2
                || (request.size() == 2 && !Set.of("sync", "async").contains(request.word(1)))) {
            throw RespError.syntax();
        }
    }

    private static void swap(Database db, Request request, Reply reply) {
        long first =
                request.integer(
                        1, Integer.MIN_VALUE, Integer.MAX_VALUE, "ERR invalid first DB index");
        long second =
                request.integer(
                        2, Integer.MIN_VALUE, Integer.MAX_VALUE, "ERR invalid second DB index");
        db.all().swap(Databases.index(first), Databases.index(second));
        if (db.all().isTyped()) {
            signalReplaced(db.all(), (int) first);
            signalReplaced(db.all(), (int) second);
        }
        reply.ok();
    }
}
