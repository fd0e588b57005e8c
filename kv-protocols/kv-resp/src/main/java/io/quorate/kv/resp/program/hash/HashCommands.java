package io.quorate.kv.resp.program.hash;

import static io.quorate.kv.resp.program.data.DataCommand.read;
import static io.quorate.kv.resp.program.data.DataCommand.write;

import io.quorate.api.Bytes;
import io.quorate.kv.resp.program.data.Counters;
import io.quorate.kv.resp.program.data.DataCommand;
import io.quorate.kv.resp.program.data.Database;
import io.quorate.kv.resp.program.data.EventClass;
import io.quorate.kv.resp.program.data.Sample;
import io.quorate.kv.resp.program.data.ScanPage;
import io.quorate.kv.resp.program.data.Type;
import io.quorate.kv.resp.program.wire.Reply;
import io.quorate.kv.resp.program.wire.Request;
import io.quorate.kv.resp.program.wire.RespError;
import io.quorate.kv.resp.program.wire.Text;
import java.math.BigDecimal;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.BinaryOperator;
import org.jspecify.annotations.Nullable;

/** The commands on hashes. */
public final class HashCommands {

    private HashCommands() {}

    public static List<DataCommand> all() {
        return List.of(
                read("hget", 3, (db, request, reply) -> reply.bulk(value(db, request))),
                read("hexists", 3, (db, request, reply) -> reply.flag(value(db, request) != null)),
                read("hstrlen", 3, HashCommands::valueLength),
                read(
                        "hlen",
                        2,
                        (db, request, reply) -> reply.integer(open(db, request).size())),
                read("hmget", -3, HashCommands::getMany),
                read("hgetall", 2, HashCommands::getAll),
                read("hkeys", 2, listing((field, value) -> field)),
                read("hvals", 2, listing((field, value) -> value)),
                read("hrandfield", -2, HashCommands::randomFields),
                ScanPage.command("hscan", Type.HASH, (tree, page) -> new Hash(tree).scan(page)),
                write("hset", -4, (db, request, reply) -> reply.integer(setAll(db, request))),
                write("hmset", -4, HashCommands::setAllAndConfirm),
                write("hsetnx", 4, HashCommands::setIfAbsent),
                write("hdel", -3, HashCommands::delete),
                write("hincrby", 4, HashCommands::addInteger),
                write("hincrbyfloat", 4, HashCommands::addDecimal));
    }

    private static Hash open(Database db, Request request) {
        return new Hash(db.tree(request.get(1), Type.HASH));
    }

    /** Opens a hash for writing, after checking the sizes of the request's fields and values. */
    private static Hash openToFill(Database db, Request request) {
        request.from(2).forEach(db::checkElementSize);
        return new Hash(db.treeToFill(request.get(1), Type.HASH));
    }

    private static @Nullable Bytes value(Database db, Request request) {
        return open(db, request).get(request.get(2));
    }

    private static void valueLength(Database db, Request request, Reply reply) {
        Bytes value = value(db, request);
        reply.integer(value == null ? 0 : value.size());
    }

    private static void getMany(Database db, Request request, Reply reply) {
        Hash hash = open(db, request);
        reply.array(request.size() - 2);
        request.from(2).forEach(field -> db.budget().addTo(reply, hash.get(field)));
    }

    private static void getAll(Database db, Request request, Reply reply) {
        Hash hash = open(db, request);
        reply.map((int) hash.size());
        hash.forEach((field, value) -> db.budget().addTo(reply.bulk(field), value));
    }

    private static DataCommand.Handler listing(BinaryOperator<Bytes> part) {
        return (db, request, reply) -> {
            Hash hash = open(db, request);
            reply.array((int) hash.size());
            hash.forEach((field, value) -> db.budget().addTo(reply, part.apply(field, value)));
        };
    }

    private static void randomFields(Database db, Request request, Reply reply) {
        if (request.size() == 2) {
            Hash hash = open(db, request);
            reply.bulk(
                    hash.isEmpty()
                            ? null
                            : hash.fromEnd(Sample.index(db, hash.size())).name());
            return;
        }
        long count = Sample.parseCount(request, "withvalues");
        writeSample(db, open(db, request), count, request.size() > 3, reply);
    }

    private static void writeSample(Database db, Hash hash, long count, boolean withValues, Reply reply) {
        long size = hash.size();
        int picks = Sample.size(db, size, count);
        Reply list = withValues ? reply.pairs(picks) : reply.array(picks);
        if (count >= size) {
            hash.forEach((field, value) -> writePick(db, field, withValues ? value : null, list));
            return;
        }
        Sample.forEach(db, size, count, index -> {
            Hash.Field field = hash.fromEnd(index);
            writePick(db, field.name(), withValues ? field.value() : null, list);
        });
    }

    private static boolean writePick(Database db, Bytes field, @Nullable Bytes value, Reply reply) {
        return value == null
                ? db.budget().addTo(reply, field)
                : db.budget().addTo(reply.pair().bulk(field), value);
    }

    /** Sets the pairs of a request, and returns the number of new fields. */
    private static int setAll(Database db, Request request) {
        if (request.size() % 2 != 0) {
            throw RespError.arity(request.word(0));
        }
        Hash hash = openToFill(db, request);
        int added = 0;
        for (int i = 2; i < request.size(); i += 2) {
            added += hash.put(request.get(i), request.get(i + 1)) ? 1 : 0;
        }
        db.announce(EventClass.HASH, "hset", request.get(1));
        return added;
    }

    private static void setAllAndConfirm(Database db, Request request, Reply reply) {
        setAll(db, request);
        reply.ok();
    }

    private static void setIfAbsent(Database db, Request request, Reply reply) {
        reply.integer(value(db, request) == null ? setAll(db, request) : 0);
    }

    private static void delete(Database db, Request request, Reply reply) {
        Hash hash = open(db, request);
        int deleted = 0;
        for (Bytes field : request.from(2)) {
            deleted += hash.remove(field) ? 1 : 0;
        }
        if (deleted > 0) {
            db.announce(EventClass.HASH, "hdel", request.get(1));
        }
        reply.integer(deleted);
    }

    private static void addInteger(Database db, Request request, Reply reply) {
        long amount = request.integer(3);
        Hash hash = openToFill(db, request);
        Bytes old = hash.get(request.get(2));
        OptionalLong value = old == null ? OptionalLong.of(0) : Text.integer(old);
        if (value.isEmpty()) {
            throw new RespError("ERR hash value is not an integer");
        }
        long sum = Counters.add(value.getAsLong(), amount);
        hash.put(request.get(2), Text.bytes(Long.toString(sum)));
        db.announce(EventClass.HASH, "hincrby", request.get(1));
        reply.integer(sum);
    }

    private static void addDecimal(Database db, Request request, Reply reply) {
        BigDecimal amount = Counters.decimal(db, request.get(3), Counters.NOT_A_FLOAT);
        if (amount == null) {
            throw new RespError("ERR value is NaN or Infinity");
        }
        Hash hash = openToFill(db, request);
        Bytes old = hash.get(request.get(2));
        BigDecimal value = old == null ? BigDecimal.ZERO : Counters.decimal(db, old, "ERR hash value is not a float");
        Bytes sum = Counters.add(value, amount);
        db.checkElementSize(sum);
        hash.put(request.get(2), sum);
        db.announce(EventClass.HASH, "hincrbyfloat", request.get(1));
        reply.bulk(sum);
    }
}
