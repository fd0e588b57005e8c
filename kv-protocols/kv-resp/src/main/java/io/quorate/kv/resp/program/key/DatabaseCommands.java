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
import java.util.concurrent.atomic.AtomicLong;

/**
 * The commands on entire databases, and the parts of INFO and WATCH that run in the {@code resp} program. INFO and
 * WATCH return raw bytes for the front end, not RESP replies.
 */
public final class DatabaseCommands {

    private DatabaseCommands() {}

    public static List<DataCommand> all() {
        return List.of(
                read("dbsize", 1, DatabaseCommands::size),
                read("info", -1, DatabaseCommands::sizes),
                read("watch", -2, DatabaseCommands::stamps),
                write("flushdb", -1, DatabaseCommands::flush),
                write("flushall", -1, DatabaseCommands::flushAll),
                write("swapdb", 3, DatabaseCommands::swap));
    }

    private static void size(Database db, Request request, Reply reply) {
        if (db.all().readable().isAll()) {
            reply.integer(db.size());
            return;
        }
        AtomicLong readable = new AtomicLong();
        db.scan(0, entry -> readable.incrementAndGet() > 0);
        reply.integer(readable.get());
    }

    private static void sizes(Database db, Request request, Reply reply) {
        for (int i = 0; i < Databases.COUNT; i++) {
            Database each = db.all().get(i);
            if (each.size() > 0) {
                reply.raw(Text.bytes(
                        "db" + i + ":keys=" + each.size() + ",expires=" + each.sizeWithDeadline() + ",avg_ttl=0\r\n"));
            }
        }
    }

    private static void stamps(Database db, Request request, Reply reply) {
        request.from(1).forEach(key -> reply.raw(db.stamp(key)));
    }

    private static void flush(Database db, Request request, Reply reply) {
        checkFlushMode(request);
        db.all().reporter().onFlush("flushdb", "database " + db.index(), flushDatabase(db));
        reply.ok();
    }

    private static void flushAll(Database db, Request request, Reply reply) {
        checkFlushMode(request);
        for (int i = 0; i < Databases.COUNT; i++) {
            db.all()
                    .reporter()
                    .onFlush("flushall", "all databases", flushDatabase(db.all().get(i)));
        }
        reply.ok();
    }

    /** Returns the number of deleted keys; 0 in the versions that have no events. */
    private static long flushDatabase(Database db) {
        long keys = db.all().isTyped() ? db.size() : 0;
        if (keys > 0) {
            signalReplaced(db.all(), db.index());
        }
        db.all().flush(db.index());
        return keys;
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
        long first = request.integer(1, Integer.MIN_VALUE, Integer.MAX_VALUE, "ERR invalid first DB index");
        long second = request.integer(2, Integer.MIN_VALUE, Integer.MAX_VALUE, "ERR invalid second DB index");
        db.all().swap(Databases.index(first), Databases.index(second));
        db.all().reporter().onFlush("swapdb", "databases " + first + " and " + second, 0);
        if (db.all().isTyped()) {
            signalReplaced(db.all(), (int) first);
            signalReplaced(db.all(), (int) second);
        }
        reply.ok();
    }
}
