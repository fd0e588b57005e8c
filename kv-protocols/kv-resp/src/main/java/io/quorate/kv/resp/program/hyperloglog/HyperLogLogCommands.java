package io.quorate.kv.resp.program.hyperloglog;

import static io.quorate.kv.resp.program.data.DataCommand.read;
import static io.quorate.kv.resp.program.data.DataCommand.write;

import io.quorate.api.Bytes;
import io.quorate.kv.resp.program.data.DataCommand;
import io.quorate.kv.resp.program.data.Database;
import io.quorate.kv.resp.program.data.EventClass;
import io.quorate.kv.resp.program.data.Fix;
import io.quorate.kv.resp.program.data.StoredString;
import io.quorate.kv.resp.program.wire.Reply;
import io.quorate.kv.resp.program.wire.Request;
import java.util.List;

/** The commands on HyperLogLogs. PFCOUNT is a read, so it uses a cached count but stores none. */
public final class HyperLogLogCommands {

    private static final int SPARSE_STEPS = 2_048;

    private HyperLogLogCommands() {}

    public static List<DataCommand> all() {
        return List.of(
                read("pfcount", -2, HyperLogLogCommands::count),
                write("pfadd", -2, HyperLogLogCommands::add),
                write("pfmerge", -2, HyperLogLogCommands::merge));
    }

    private static Sketch open(Database db, Bytes key) {
        db.budget().spend(Registers.COUNT);
        return sketchOf(db.string(key));
    }

    private static Sketch sketchOf(StoredString string) {
        return string.exists() ? Sketch.of(string.whole()) : Sketch.EMPTY;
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
        if (!db.all().has(Fix.LONG_STRINGS)) {
            reply.flag(addToAll(db, request, open(db, request.get(1))));
            return;
        }
        StoredString string = db.string(request.get(1));
        if (Sketch.isDense(string)) {
            reply.flag(addInPlace(db, request, string));
        } else {
            db.budget().spend(SPARSE_STEPS + (long) string.size());
            reply.flag(addToAll(db, request, sketchOf(string)));
        }
    }

    private static boolean addInPlace(Database db, Request request, StoredString string) {
        boolean changes = false;
        for (Bytes element : request.from(2)) {
            db.budget().spend(Long.BYTES + (long) element.size());
            changes |= Sketch.addToDense(string, element);
        }
        if (changes) {
            string.save("pfadd");
        }
        return changes;
    }

    /** Decodes all registers, adds the elements, and returns whether the key has changed. */
    private static boolean addToAll(Database db, Request request, Sketch sketch) {
        Bytes key = request.get(1);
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
        return changes;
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
