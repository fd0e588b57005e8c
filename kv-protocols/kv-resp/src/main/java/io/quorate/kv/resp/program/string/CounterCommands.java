package io.quorate.kv.resp.program.string;

import static io.quorate.kv.resp.program.data.DataCommand.write;

import io.quorate.api.Bytes;
import io.quorate.kv.resp.program.data.Counters;
import io.quorate.kv.resp.program.data.DataCommand;
import io.quorate.kv.resp.program.data.Database;
import io.quorate.kv.resp.program.data.EventClass;
import io.quorate.kv.resp.program.wire.Reply;
import io.quorate.kv.resp.program.wire.Request;
import io.quorate.kv.resp.program.wire.RespError;
import io.quorate.kv.resp.program.wire.Text;
import java.math.BigDecimal;
import java.util.List;

/** INCR, DECR and their variants. */
public final class CounterCommands {

    private CounterCommands() {}

    public static List<DataCommand> all() {
        return List.of(
                write("incr", 2, (db, request, reply) -> add(db, request, 1, reply)),
                write("decr", 2, (db, request, reply) -> add(db, request, -1, reply)),
                write("incrby", 3, (db, request, reply) -> add(db, request, request.integer(2), reply)),
                write("decrby", 3, CounterCommands::subtract),
                write("incrbyfloat", 3, CounterCommands::addDecimal));
    }

    private static void subtract(Database db, Request request, Reply reply) {
        long amount = request.integer(2);
        if (amount == Long.MIN_VALUE) {
            throw new RespError("ERR decrement would overflow");
        }
        add(db, request, -amount, reply);
    }

    private static void add(Database db, Request request, long amount, Reply reply) {
        Bytes old = db.value(request.get(1));
        long sum = Counters.add(old == null ? 0 : Text.requireInteger(old), amount);
        db.update(request.get(1), Text.bytes(Long.toString(sum)));
        db.announce(EventClass.STRING, "incrby", request.get(1));
        reply.integer(sum);
    }

    private static void addDecimal(Database db, Request request, Reply reply) {
        Bytes old = db.value(request.get(1));
        BigDecimal value = old == null ? BigDecimal.ZERO : Counters.decimal(db, old, Counters.NOT_A_FLOAT);
        Bytes sum = Counters.add(value, Counters.decimal(db, request.get(2), Counters.NOT_A_FLOAT));
        db.update(request.get(1), sum);
        db.announce(EventClass.STRING, "incrbyfloat", request.get(1));
        reply.bulk(sum);
    }
}
