package io.quorate.kv.state;

import io.quorate.api.Bytes;
import io.quorate.kv.KvError;
import io.quorate.kv.KvException;
import io.quorate.kv.KvLimits;
import io.quorate.kv.program.Keyspace;
import io.quorate.kv.program.Scan;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * One of the clients' column families, as a program sees it.
 *
 * <p>Invariant: an expired key disappears only when it is deleted, so reads by clients, reads of old versions and
 * watches agree with programs. A program call, which can write, deletes the expired keys that it encounters; a
 * read-only query still returns them.
 */
record FamilyKeys(String family, StoredTable deadlines, RunClock clock, KvLimits limits) implements Keyspace {

    private Draft draft() {
        return deadlines.draft();
    }

    @Override
    public Optional<Item> get(Bytes key) {
        return draft().get(family, key).flatMap(value -> show(key, value));
    }

    private Optional<Item> show(Bytes key, Bytes value) {
        long deadline = deadlines.deadline(key);
        if (draft().isWritable() && clock.hasPassed(deadline)) {
            remove(key);
            clock.expired().add(new WriteSet.QualifiedKey(family, copy(key)));
            return Optional.empty();
        }
        clock.readPlain(deadline);
        return Optional.of(new Item(key, value, deadline));
    }

    @Override
    public void put(Bytes key, Bytes value, long deadlineMillis) {
        require(limits.problemWithKey(key).or(() -> limits.problemWithValue(value)));
        if (clock.hasPassed(deadlineMillis)) {
            remove(key);
            return;
        }
        draft().requireCapacity();
        draft().put(family, copy(key), value);
        if (deadlineMillis == NEVER) {
            deadlines.delete(key);
        } else {
            deadlines.put(key, Bytes.utf8(family), deadlineMillis);
        }
    }

    @Override
    public void delete(Bytes key) {
        require(limits.problemWithKey(key));
        remove(key);
    }

    private void remove(Bytes key) {
        draft().requireCapacity();
        draft().delete(family, copy(key));
        deadlines.delete(key);
    }

    /** Copies a key. The history keeps it in memory, and a slice would retain its larger backing array. */
    private static Bytes copy(Bytes key) {
        return Bytes.wrap(key.toByteArray());
    }

    private static void require(Optional<KvError> problem) {
        if (problem.isPresent()) {
            throw new KvException(problem.get());
        }
    }

    @Override
    public void scan(Bytes first, Predicate<Item> visitor) {
        scan(Scan.from(first), visitor);
    }

    @Override
    public void scan(Scan scan, Predicate<Item> visitor) {
        draft().forEach(
                        family,
                        scan,
                        (key, value) -> show(key, value).map(visitor::test).orElse(true));
    }
}
