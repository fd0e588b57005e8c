package io.quorate.kv.resp.program.hyperloglog;

import static io.quorate.kv.resp.program.data.DataCommand.read;
import static io.quorate.kv.resp.program.data.DataCommand.write;

import io.quorate.api.Bytes;
import io.quorate.kv.resp.program.data.DataCommand;
import io.quorate.kv.resp.program.data.Database;
import io.quorate.kv.resp.program.data.EventClass;
import io.quorate.kv.resp.program.wire.Reply;
import io.quorate.kv.resp.program.wire.Request;
import java.util.List;

/** The commands on HyperLogLogs. PFCOUNT is a read, so it uses a cached count but stores none. */
public final class HyperLogLogCommands {

    private HyperLogLogCommands() {}

    public static List<DataCommand> all() {
        return List.of(
                read("pfcount", -2, HyperLogLogCommands::count),
                write("pfadd", -2, HyperLogLogCommands::add),
                write("pfmerge", -2, HyperLogLogCommands::merge));
    }

    private static Sketch open(Database db, Bytes key) {
        db.budget().spend(Registers.COUNT);
        Bytes value = db.value(key);
        return value == null ? Sketch.EMPTY : Sketch.of(value);
    }

    private static void count(Database db, Request request, Reply reply) {
        Registers union = new Registers();
        for (Bytes key : request.from(1)) {
            Sketch sketch = open(db, key);
            if (request.size() == 2 && sketch.cachedCount() >= 0) {
                reply.integer(sketch.cachedCount());
                return;
            }
            sketch.mergeInto(union);
        }
        reply.integer(union.estimate());
    }

    private static void add(Database db, Request request, Reply reply) {
        Bytes key = request.get(1);
        Sketch sketch = open(db, key);
        Registers registers = new Registers();
        if (request.size() > 2) {
            sketch.mergeInto(registers);
        }
        boolean changes = !db.has(key);
        for (Bytes element : request.from(2)) {
            db.budget().spend(Long.BYTES + (long) element.size());
            changes |= registers.add(element);
        }
        if (changes) {
            store(db, key, sketch.with(registers, !sketch.isDense()));
        }
        reply.flag(changes);
    }

    private static void merge(Database db, Request request, Reply reply) {
        Registers union = new Registers();
        boolean mayBeSparse = true;
        for (Bytes key : request.from(1)) {
            Sketch sketch = open(db, key);
            sketch.mergeInto(union);
            mayBeSparse &= !sketch.isDense();
        }
        store(db, request.get(1), open(db, request.get(1)).with(union, mayBeSparse));
        reply.ok();
    }

    private static void store(Database db, Bytes key, Bytes value) {
        db.update(key, value);
        db.announce(EventClass.STRING, "pfadd", key);
    }
}
