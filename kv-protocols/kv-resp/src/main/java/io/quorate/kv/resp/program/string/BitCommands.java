package io.quorate.kv.resp.program.string;

import static io.quorate.kv.resp.program.data.DataCommand.read;
import static io.quorate.kv.resp.program.data.DataCommand.write;

import io.quorate.api.Bytes;
import io.quorate.kv.program.Keyspace;
import io.quorate.kv.resp.program.data.DataCommand;
import io.quorate.kv.resp.program.data.Database;
import io.quorate.kv.resp.program.data.Entry;
import io.quorate.kv.resp.program.data.EventClass;
import io.quorate.kv.resp.program.data.Fix;
import io.quorate.kv.resp.program.data.Span;
import io.quorate.kv.resp.program.data.StoredString;
import io.quorate.kv.resp.program.wire.Reply;
import io.quorate.kv.resp.program.wire.Request;
import io.quorate.kv.resp.program.wire.RespError;
import java.util.Arrays;
import java.util.List;
import java.util.function.IntBinaryOperator;

/** The commands on the bits of strings. */
public final class BitCommands {

    private BitCommands() {}

    public static List<DataCommand> all() {
        return List.of(
                read("getbit", 3, BitCommands::get),
                read("bitcount", -2, BitCommands::count),
                read("bitpos", -3, BitCommands::position),
                read("bitfield_ro", -2, BitField::runReads),
                write("bitfield", -2, BitField::runAll),
                write("setbit", 4, BitCommands::set),
                write("bitop", -4, BitCommands::combine));
    }

    private static void get(Database db, Request request, Reply reply) {
        Entry entry = db.get(request.get(1));
        long offset = Bits.offset(request.get(2), 1);
        if (entry != null && !entry.type().isString()) {
            throw RespError.wrongType();
        }
        reply.integer(Bits.get(new StoredString(db, request.get(1), entry), offset, 1));
    }

    private static void set(Database db, Request request, Reply reply) {
        long offset = Bits.offset(request.get(2), 1);
        long bit = request.integer(3, 0, 1, "ERR bit is not an integer or out of range");
        StoredString value = db.string(request.get(1));
        value.extendTo(offset / Byte.SIZE + 1);
        reply.integer(Bits.get(value, offset, 1));
        Bits.set(value, offset, 1, bit);
        if (value.hasChanged()) {
            value.save("setbit");
        }
    }

    private static void count(Database db, Request request, Reply reply) {
        StoredString value = db.string(request.get(1));
        if (value.exists() && (request.size() == 3 || request.size() > 5)) {
            throw RespError.syntax();
        }
        if (!value.exists() || (request.size() > 3 && Span.isReversed(request.integer(2), request.integer(3)))) {
            reply.integer(0);
            return;
        }
        Span bits = span(request, 2, value);
        chargeScan(db, value);
        reply.integer(bits.isEmpty() ? 0 : Bits.count(value, bits));
    }

    private static void position(Database db, Request request, Reply reply) {
        long bit = request.integer(2);
        if (bit != 0 && bit != 1) {
            throw new RespError("ERR The bit argument must be 1 or 0.");
        }
        StoredString value = db.string(request.get(1));
        if (!value.exists()) {
            reply.integer(bit == 1 ? -1 : 0);
            return;
        }
        if (request.size() > 6) {
            throw RespError.syntax();
        }
        Span bits = span(request, 3, value);
        chargeScan(db, value);
        long found = bits.isEmpty() ? -1 : Bits.find(value, bits, bit == 1);
        boolean findsPadding = bit == 0 && request.size() < 5 && !bits.isEmpty();
        reply.integer(found < 0 && findsPadding ? bits.last() + 1 : found);
    }

    /** Charges for going through a string. A long one charges for what is read of it instead. */
    private static void chargeScan(Database db, StoredString value) {
        boolean isLong = db.all().has(Fix.LONG_STRINGS) && value.size() > StoredString.PART_BYTES;
        db.budget().spend(isLong ? StoredString.PART_BYTES : value.size());
    }

    /** Parses {@code [start [end [BYTE|BIT]]]} into a span of bit offsets. */
    private static Span span(Request request, int at, StoredString value) {
        long start = request.size() > at ? request.integer(at) : 0;
        int unitBits = switch (request.size() > at + 2 ? request.word(at + 2) : "byte") {
            case "byte" -> Byte.SIZE;
            case "bit" -> 1;
            default -> throw RespError.syntax();
        };
        long end = request.size() > at + 1 ? request.integer(at + 1) : -1;
        Span units = Span.within((long) value.size() * Byte.SIZE / unitBits, start, end);
        return units.isEmpty() ? units : new Span(units.first() * unitBits, (units.last() + 1) * unitBits - 1);
    }

    private static void combine(Database db, Request request, Reply reply) {
        IntBinaryOperator operator = operator(request);
        byte[] result = combine(db, new byte[0], db.string(request.get(3)), (zero, source) -> source);
        for (Bytes key : request.from(request.word(1).equals("not") ? 3 : 4)) {
            result = combine(db, result, db.string(key), operator);
            db.budget().spend(result.length);
        }
        if (result.length == 0) {
            db.deleteAndAnnounce(request.get(2));
        } else {
            db.put(request.get(2), Bytes.wrap(result), Keyspace.NEVER);
            db.announce(EventClass.STRING, "set", request.get(2));
        }
        reply.integer(result.length);
    }

    /** Combines each byte with that of a source, and returns the array, or a longer one if the source is. */
    private static byte[] combine(Database db, byte[] before, StoredString source, IntBinaryOperator operator) {
        db.budget().checkMemory(0, 2L * source.size());
        byte[] result = source.size() > before.length ? Arrays.copyOf(before, source.size()) : before;
        for (int at = 0; at < result.length; at += StoredString.PART_BYTES) {
            Bytes part = source.read(at, Math.min(result.length, at + StoredString.PART_BYTES));
            for (int i = 0; i < part.size(); i++) {
                result[at + i] = (byte) operator.applyAsInt(result[at + i], part.get(i));
            }
        }
        return result;
    }

    private static IntBinaryOperator operator(Request request) {
        if (request.word(1).equals("not") && request.size() != 4) {
            throw new RespError("ERR BITOP NOT must be called with a single source key.");
        }
        return switch (request.word(1)) {
            case "and" -> (result, source) -> result & source;
            case "or" -> (result, source) -> result | source;
            case "xor" -> (result, source) -> result ^ source;
            case "not" -> (result, source) -> ~source;
            default -> throw RespError.syntax();
        };
    }
}
