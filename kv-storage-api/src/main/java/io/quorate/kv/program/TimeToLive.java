package io.quorate.kv.program;

import io.quorate.api.Bytes;
import io.quorate.kv.KvError;
import io.quorate.kv.KvException;
import io.quorate.kv.ProgramCall;
import io.quorate.kv.ProgramId;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * The program {@code ttl}, which gives keys in client column families a time to live. Times are milliseconds, written
 * as decimal numbers.
 *
 * <ul>
 *   <li>{@code put FAMILY KEY VALUE MILLIS} sets a key that expires.
 *   <li>{@code left FAMILY KEY} replies with the time that a key has left. The reply is empty if the key does not exist
 *       or does not expire.
 * </ul>
 */
public final class TimeToLive implements KvProgram {

    public static final ProgramId ID = new ProgramId("ttl", 1);

    /** The longest time to live: 100 years. */
    public static final Duration LONGEST = Duration.ofDays(36_525);

    private static final Bytes PUT = Bytes.utf8("put");
    private static final Bytes LEFT = Bytes.utf8("left");

    TimeToLive() {}

    /** The call that sets a key with a time to live. */
    public static ProgramCall put(String columnFamily, Bytes key, Bytes value, long millis) {
        return new ProgramCall(ID.name(), List.of(PUT, Bytes.utf8(columnFamily), key, value, decimal(millis)));
    }

    /** The query for the time that a key has left. */
    public static ProgramCall left(String columnFamily, Bytes key) {
        return new ProgramCall(ID.name(), List.of(LEFT, Bytes.utf8(columnFamily), key));
    }

    /** Reads the reply to {@link #left}. */
    public static Optional<Duration> timeOf(Bytes reply) {
        return reply.isEmpty() ? Optional.empty() : Optional.of(Duration.ofMillis(Long.parseLong(reply.toUtf8())));
    }

    @Override
    public String name() {
        return ID.name();
    }

    @Override
    public Bytes run(ProgramContext context, List<Bytes> arguments) {
        boolean puts = arguments.size() == 5 && arguments.get(0).equals(PUT);
        if (!puts && !(arguments.size() == 3 && arguments.get(0).equals(LEFT))) {
            throw new KvException(new KvError.Invalid("ttl takes 'put FAMILY KEY VALUE MILLIS' or 'left FAMILY KEY'"));
        }
        Keyspace family = context.columnFamily(arguments.get(1).toUtf8());
        Bytes key = arguments.get(2);
        if (puts) {
            family.put(key, arguments.get(3), context.timeMillis() + millis(arguments.get(4)));
            return Bytes.EMPTY;
        }
        long deadline = family.get(key).map(Keyspace.Item::deadlineMillis).orElse(Keyspace.NEVER);
        return deadline == Keyspace.NEVER ? Bytes.EMPTY : decimal(Math.max(0, deadline - context.timeMillis()));
    }

    private static long millis(Bytes decimal) {
        long millis;
        try {
            millis = Long.parseLong(decimal.toUtf8());
        } catch (NumberFormatException e) {
            millis = 0;
        }
        if (millis < 1 || millis > LONGEST.toMillis()) {
            throw new KvException(new KvError.Invalid("a time to live must be from 1 ms to 100 years"));
        }
        return millis;
    }

    private static Bytes decimal(long number) {
        return Bytes.utf8(Long.toString(number));
    }
}
