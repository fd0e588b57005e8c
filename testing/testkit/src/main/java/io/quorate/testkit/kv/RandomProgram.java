package io.quorate.testkit.kv;

import io.quorate.api.Bytes;
import io.quorate.kv.KvError;
import io.quorate.kv.KvException;
import io.quorate.kv.KvStore;
import io.quorate.kv.ProgramCall;
import io.quorate.kv.program.Keyspace;
import io.quorate.kv.program.KvProgram;
import io.quorate.kv.program.ProgramContext;
import io.quorate.kv.program.ProgramTable;
import io.quorate.kv.program.Programs;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;

/** A program that uses every method of its context at random, and replies with all that it has seen. */
public final class RandomProgram implements KvProgram {

    private static final String NAME = "random";

    /** A workload of calls of this program. */
    public static ProgramWorkload workload() {
        return new ProgramWorkload(Programs.of(new RandomProgram()), random -> ProgramCall.of(NAME));
    }

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public Bytes run(ProgramContext context, List<Bytes> arguments) {
        Random random = context.random();
        ProgramTable table = context.table(random.nextBoolean() ? "a" : "b");
        List<Keyspace.Item> seen = new ArrayList<>();
        for (int step = 0; step < 5; step++) {
            step(context, random.nextBoolean() ? table : context.columnFamily(KvStore.DEFAULT_COLUMN_FAMILY), seen);
            if (random.nextInt(100) == 0) {
                table.clear();
            }
        }
        if (random.nextInt(10) == 0) {
            throw new KvException(new KvError.Invalid("the changes are discarded"));
        }
        return Bytes.utf8(table.size() + " " + table.sizeWithDeadline() + " " + seen);
    }

    private static void step(ProgramContext context, Keyspace keys, List<Keyspace.Item> seen) {
        Random random = context.random();
        Bytes key = Bytes.utf8("k" + random.nextInt(8));
        Bytes value = Bytes.utf8(Long.toString(context.version()));
        switch (random.nextInt(6)) {
            case 0 -> keys.get(key).ifPresent(seen::add);
            case 1 -> keys.scan(key, item -> seen.add(item) && random.nextBoolean());
            case 2 -> keys.delete(key);
            case 3 -> keys.put(key, value);
            default -> keys.put(key, value, context.timeMillis() + random.nextInt(400));
        }
    }
}
