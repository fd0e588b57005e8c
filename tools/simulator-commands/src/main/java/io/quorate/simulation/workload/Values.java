package io.quorate.simulation.workload;

import io.quorate.api.Bytes;
import io.quorate.api.ReadMode;
import io.quorate.cli.demo.History.Transaction;
import io.quorate.kv.KvStore;
import io.quorate.kv.client.KvClient;
import io.quorate.kv.client.KvNow;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;

/** Numbers and lists of numbers as values of keys. */
final class Values {

    static final String FAMILY = KvStore.DEFAULT_COLUMN_FAMILY;

    /** Reads the state that one replica has applied, even if its leader is ahead. */
    private static final ReadMode LOCAL = new ReadMode.Stale(Duration.ofDays(1));

    private Values() {}

    /** The random numbers of an operation, which are the same in each of its attempts. */
    static SplittableRandom random(long seed, int operation) {
        return new SplittableRandom(seed * 1_000_003 + operation);
    }

    static Bytes key(String kind, int number) {
        return Bytes.utf8(String.format("%s-%08d", kind, number));
    }

    /** Records that a key was read, and returns its number; 0 if it is missing. */
    static long read(Transaction recorded, Bytes key, Optional<Bytes> value) {
        Optional<String> text = value.map(Bytes::toUtf8);
        recorded.read(key.toUtf8(), text.orElse(null));
        return text.map(each -> Long.parseLong(each.substring(0, each.indexOf(' '))))
                .orElse(0L);
    }

    /** Records that a number is written, and returns it as a value that no other attempt writes. */
    static Bytes written(Transaction recorded, Bytes key, long number, int operation) {
        String text = number + " by " + operation + "." + recorded.failedAttempts();
        recorded.write(key.toUtf8(), text);
        return Bytes.utf8(text);
    }

    /** Records that a key was read, and returns its list. */
    static List<Long> readList(Transaction recorded, Bytes key, Optional<Bytes> value) {

        List<Long> list = new ArrayList<>();
        for (String number : value.map(Bytes::toUtf8).orElse("").split(" ", -1)) {
            if (!number.isEmpty()) {
                list.add(Long.parseLong(number));
            }
        }
        recorded.readList(key.toUtf8(), list);
        return list;
    }

    /** A list with one more number. */
    static Bytes appended(Optional<Bytes> list, long number) {
        return list.map(bytes -> bytes.concat(Bytes.utf8(" " + number))).orElse(Bytes.utf8(Long.toString(number)));
    }

    static Optional<Bytes> local(KvClient replica, Bytes key) {
        return KvNow.of(replica.get(FAMILY, key, LOCAL));
    }
}
