package io.quorate.kv.resp.program.dump;

import static io.quorate.kv.resp.program.data.DataCommand.read;
import static io.quorate.kv.resp.program.data.DataCommand.write;

import io.quorate.api.Bytes;
import io.quorate.kv.program.Keyspace;
import io.quorate.kv.resp.program.data.DataCommand;
import io.quorate.kv.resp.program.data.Database;
import io.quorate.kv.resp.program.data.Entry;
import io.quorate.kv.resp.program.data.EventClass;
import io.quorate.kv.resp.program.data.Expiry;
import io.quorate.kv.resp.program.wire.Reply;
import io.quorate.kv.resp.program.wire.Request;
import io.quorate.kv.resp.program.wire.RespError;
import java.util.List;

/** DUMP and RESTORE. */
public final class DumpCommands {

    private record Options(boolean replaces, Expiry expiry) {}

    private DumpCommands() {}

    public static List<DataCommand> all() {
        return List.of(read("dump", 2, DumpCommands::dump), write("restore", -4, DumpCommands::restore));
    }

    private static void dump(Database db, Request request, Reply reply) {
        Entry entry = db.get(request.get(1));
        if (entry == null) {
            reply.nil();
        } else {
            reply.bulkOf(ValueWriter.payload(db, entry));
        }
    }

    private static void restore(Database db, Request request, Reply reply) {
        Options options = options(request, db.all().isTyped());
        Bytes key = request.get(1);
        if (!options.replaces() && db.has(key)) {
            throw new RespError("BUSYKEY Target key name already exists.");
        }
        if (request.integer(2) < 0) {
            throw new RespError("ERR Invalid TTL value, must be >= 0");
        }
        long deadline =
                request.integer(2) == 0 ? Keyspace.NEVER : options.expiry().deadline(request, 2, db);
        if (db.all().isTyped()) {
            restore(db, key, new RestoredValue(db, key, request.get(3)), deadline);
        } else {
            db.put(key, StringPayload.decode(request.get(3), size -> db.checkSizeLimits(key, size)), deadline);
        }
        reply.ok();
    }

    private static void restore(Database db, Bytes key, RestoredValue value, long deadline) {
        if (deadline > db.nowMillis()) {
            value.store(deadline);
            db.announce(EventClass.GENERIC, "restore", key);
        } else if (db.delete(key)) {
            db.announce(EventClass.GENERIC, "del", key);
        }
    }

    /** Parses the options of RESTORE. IDLETIME and FREQ are checked but ignored, since keys are never evicted. */
    private static Options options(Request request, boolean isTyped) {
        boolean replaces = false;
        Expiry expiry = Expiry.PX;
        String hint = "";
        for (int i = 4; i < request.size(); i++) {
            String option = request.word(i);
            switch (option) {
                case "replace" -> replaces = true;
                case "absttl" -> expiry = Expiry.PXAT;
                case "idletime", "freq" -> {
                    if (isTyped && !hint.isEmpty() && !hint.equals(option)) {
                        throw RespError.syntax();
                    }
                    hint = option;
                    checkHint(request, option, ++i, isTyped);
                }
                default -> throw RespError.syntax();
            }
        }
        return new Options(replaces, expiry);
    }

    private static void checkHint(Request request, String hint, int index, boolean isTyped) {
        if (isTyped) {
            request.integer(index);
        }
        if (hint.equals("freq")) {
            request.integer(index, 0, 255, "ERR Invalid FREQ value, must be >= 0 and <= 255");
        } else {
            request.integer(index, 0, Long.MAX_VALUE, "ERR Invalid IDLETIME value, must be >= 0");
        }
    }
}
