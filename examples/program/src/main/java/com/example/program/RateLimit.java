package com.example.program;

import io.quorate.api.Bytes;
import io.quorate.kv.KvError;
import io.quorate.kv.KvException;
import io.quorate.kv.program.Keyspace.Item;
import io.quorate.kv.program.KvProgram;
import io.quorate.kv.program.ProgramContext;
import io.quorate.kv.program.ProgramTable;
import java.util.List;

/** {@code rate-limit USER LIMIT MILLIS} allows a user LIMIT calls in each window of MILLIS. */
public final class RateLimit implements KvProgram {

    @Override
    public String name() {
        return "rate-limit";
    }

    @Override
    public Bytes run(ProgramContext context, List<Bytes> arguments) {
        long limit = number(arguments, 1);
        long end = context.timeMillis() + number(arguments, 2);
        Bytes user = arguments.get(0);

        ProgramTable windows = context.table("windows");
        Item window = windows.get(user).orElse(new Item(user, Bytes.utf8("0"), end));
        long calls = Long.parseLong(window.value().toUtf8());
        if (calls >= limit) {
            return Bytes.utf8("denied");
        }
        windows.put(user, Bytes.utf8(Long.toString(calls + 1)), window.deadlineMillis());
        return Bytes.utf8("allowed");
    }

    private static long number(List<Bytes> arguments, int index) {
        if (arguments.size() != 3 || !arguments.get(index).toUtf8().matches("[1-9][0-9]{0,11}")) {
            throw new KvException(new KvError.Invalid("rate-limit takes USER LIMIT MILLIS"));
        }
        return Long.parseLong(arguments.get(index).toUtf8());
    }
}
