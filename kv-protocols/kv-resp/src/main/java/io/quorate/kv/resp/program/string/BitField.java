package io.quorate.kv.resp.program.string;

import io.quorate.api.Bytes;
import io.quorate.kv.resp.program.data.Database;
import io.quorate.kv.resp.program.data.StoredString;
import io.quorate.kv.resp.program.wire.Reply;
import io.quorate.kv.resp.program.wire.Request;
import io.quorate.kv.resp.program.wire.RespError;
import io.quorate.kv.resp.program.wire.Text;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;

/** One operation of BITFIELD, on an integer of any width at any bit of a string. */
record BitField(Action action, boolean signed, int width, long offset, long operand, Overflow overflow) {

    enum Action {
        GET,
        SET,
        INCRBY
    }

    enum Overflow {
        WRAP,
        SAT,
        FAIL
    }

    static void runReads(Database db, Request request, Reply reply) {
        if (bytesWritten(parse(request)) > 0) {
            throw new RespError("ERR BITFIELD_RO only supports the GET subcommand");
        }
        runAll(db, request, reply);
    }

    static void runAll(Database db, Request request, Reply reply) {
        List<BitField> fields = parse(request);
        StoredString value = db.string(request.get(1));
        value.extendTo(bytesWritten(fields));
        reply.array(fields.size());
        fields.forEach(field -> field.apply(value, reply));
        if (value.hasChanged()) {
            value.save("setbit");
        }
    }

    private static long bytesWritten(List<BitField> fields) {
        return fields.stream()
                .filter(field -> field.action != Action.GET)
                .mapToLong(field -> (field.offset + field.width - 1) / Byte.SIZE + 1)
                .max()
                .orElse(0);
    }

    private static List<BitField> parse(Request request) {
        List<BitField> fields = new ArrayList<>();
        Overflow overflow = Overflow.WRAP;
        for (int i = 2; i < request.size(); i++) {
            if (request.word(i).equals("overflow")) {
                overflow = overflowNamed(request.word(++i));
                continue;
            }
            Action action = switch (request.word(i)) {
                case "get" -> Action.GET;
                case "set" -> Action.SET;
                case "incrby" -> Action.INCRBY;
                default -> throw RespError.syntax();
            };
            int first = i + 1;
            i += action == Action.GET ? 2 : 3;
            if (i >= request.size()) {
                throw RespError.syntax();
            }
            fields.add(parse(action, request, first, overflow));
        }
        return fields;
    }

    private static BitField parse(Action action, Request request, int at, Overflow overflow) {
        String type = request.text(at);
        boolean signed = type.startsWith("i");
        long width = signed || type.startsWith("u")
                ? Text.integer(Text.bytes(type.substring(1))).orElse(0)
                : 0;
        if (width < 1 || width > (signed ? Long.SIZE : Long.SIZE - 1)) {
            throw new RespError("ERR Invalid bitfield type. Use something like i16 u8. Note that u64 is not"
                    + " supported but i64 is.");
        }
        Bytes position = request.get(at + 1);
        long offset = request.text(at + 1).startsWith("#")
                ? Bits.offset(position.slice(1, position.size()), (int) width)
                : Bits.offset(position, 1);
        long operand = action == Action.GET ? 0 : request.integer(at + 2);
        return new BitField(action, signed, (int) width, offset, operand, overflow);
    }

    private static Overflow overflowNamed(String word) {
        return switch (word) {
            case "wrap" -> Overflow.WRAP;
            case "sat" -> Overflow.SAT;
            case "fail" -> Overflow.FAIL;
            default -> throw new RespError("ERR Invalid OVERFLOW type specified");
        };
    }

    private void apply(StoredString value, Reply reply) {
        long old = wrapped(Bits.get(value, offset, width));
        if (action == Action.GET) {
            reply.integer(old);
            return;
        }
        BigInteger exact = BigInteger.valueOf(operand).add(BigInteger.valueOf(action == Action.SET ? 0 : old));
        long result = wrapped(exact.longValue());
        boolean overflows = !exact.equals(BigInteger.valueOf(result));
        if (overflows && overflow == Overflow.FAIL) {
            reply.nil();
            return;
        }
        if (overflows && overflow == Overflow.SAT) {
            long max = (1L << (signed ? width - 1 : width)) - 1;
            // SET on an unsigned field treats a negative operand as a very large number.
            boolean isAbove = exact.signum() > 0 || (!signed && action == Action.SET);
            result = isAbove ? max : wrapped(max + 1);
        }
        Bits.set(value, offset, width, result);
        reply.integer(action == Action.SET ? old : result);
    }

    private long wrapped(long bits) {
        int unused = Long.SIZE - width;
        return signed ? (bits << unused) >> unused : (bits << unused) >>> unused;
    }
}
