package io.quorate.kv.resp.program.key;

import static io.quorate.kv.resp.program.data.DataCommand.read;
import static io.quorate.kv.resp.program.data.DataCommand.write;

import io.quorate.api.Bytes;
import io.quorate.kv.program.Keyspace;
import io.quorate.kv.resp.program.data.DataCommand;
import io.quorate.kv.resp.program.data.Database;
import io.quorate.kv.resp.program.data.Entry;
import io.quorate.kv.resp.program.data.Expiry;
import io.quorate.kv.resp.program.wire.Reply;
import io.quorate.kv.resp.program.wire.Request;
import io.quorate.kv.resp.program.wire.RespError;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** The commands that read and set expiry times. They use the cluster's replicated time, not the node's clock. */
public final class ExpiryCommands {

    private static final Set<String> CONDITIONS = Set.of("nx", "xx", "gt", "lt");

    private ExpiryCommands() {}

    public static List<DataCommand> all() {
        return List.of(
                read("ttl", 2, show(Expiry.EX)),
                read("pttl", 2, show(Expiry.PX)),
                read("expiretime", 2, show(Expiry.EXAT)),
                read("pexpiretime", 2, show(Expiry.PXAT)),
                write("expire", -3, expire(Expiry.EX)),
                write("pexpire", -3, expire(Expiry.PX)),
                write("expireat", -3, expire(Expiry.EXAT)),
                write("pexpireat", -3, expire(Expiry.PXAT)),
                write("persist", 2, ExpiryCommands::persist));
    }

    private static DataCommand.Handler show(Expiry expiry) {
        return (db, request, reply) -> {
            Entry entry = db.get(request.get(1));
            if (entry == null) {
                reply.integer(-2);
            } else if (entry.deadline() == Keyspace.NEVER) {
                reply.integer(-1);
            } else {
                reply.integer(expiry.amount(entry.deadline(), db));
            }
        };
    }

    private static DataCommand.Handler expire(Expiry expiry) {
        return (db, request, reply) -> {
            Set<String> conditions = conditions(request);
            reply.flag(setDeadline(db, request.get(1), expiry.deadline(request, 2, db), conditions));
        };
    }

    private static void persist(Database db, Request request, Reply reply) {
        reply.flag(setDeadline(db, request.get(1), Keyspace.NEVER, Set.of("xx")));
    }

    private static boolean setDeadline(Database db, Bytes key, long deadline, Set<String> conditions) {
        Entry entry = db.get(key);
        if (entry == null
                || conditions.contains(entry.deadline() == Keyspace.NEVER ? "xx" : "nx")
                || (conditions.contains("gt") && deadline <= entry.deadline())
                || (conditions.contains("lt") && deadline >= entry.deadline())) {
            return false;
        }
        db.setDeadline(entry, deadline);
        db.announceDeadline(key, deadline);
        return true;
    }

    private static Set<String> conditions(Request request) {
        Set<String> conditions = new TreeSet<>();
        for (int i = 3; i < request.size(); i++) {
            if (!CONDITIONS.contains(request.word(i))) {
                throw new RespError("ERR Unsupported option " + request.excerpt(i));
            }
            conditions.add(request.word(i));
        }
        if (conditions.contains("nx") && conditions.size() > 1) {
            throw new RespError("ERR NX and XX, GT or LT options at the same time are not compatible");
        }
        if (conditions.contains("gt") && conditions.contains("lt")) {
            throw new RespError("ERR GT and LT options at the same time are not compatible");
        }
        return conditions;
    }
}
