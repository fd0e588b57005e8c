package io.quorate.kv.resp.program.pubsub;

import io.quorate.api.Bytes;
import io.quorate.kv.program.Scan;
import io.quorate.kv.resp.program.data.Database;
import io.quorate.kv.resp.program.roster.Roster;
import java.nio.ByteBuffer;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * The numbers of subscribers in the cluster. Each enrolment of the {@link Roster} has a row for each name with
 * subscribers: its letter is that of the {@link SubscriptionKind}, and its value the number in 8 bytes.
 */
final class StoredCounts {

    private final Database db;
    private final Roster roster;

    StoredCounts(Database db) {
        this.db = db;
        this.roster = new Roster(db.all().context());
    }

    Roster roster() {
        return roster;
    }

    void set(long enrolment, SubscriptionKind kind, Bytes name, long count) {
        Bytes key = Roster.rowKey(enrolment, kind.letter(), name);
        if (kind == SubscriptionKind.PATTERN) {
            roster.addPatterns(enrolment, Long.signum(count) - Long.signum(countIn(key)));
        }
        db.budget().changed(name.size());
        if (count == 0) {
            roster.rows().delete(key);
        } else {
            roster.rows()
                    .put(
                            key,
                            Bytes.wrap(ByteBuffer.allocate(Long.BYTES)
                                    .putLong(count)
                                    .array()));
        }
    }

    private long countIn(Bytes key) {
        return roster.rows().get(key).map(value -> value.getLong(0)).orElse(0L);
    }

    long subscribers(SubscriptionKind kind, Bytes name) {
        long count = 0;
        for (Roster.Enrolled each : roster.live()) {
            count += countIn(Roster.rowKey(each.id(), kind.letter(), name));
        }
        return count;
    }

    /** The number of subscriptions that a message to a channel or a shard channel reaches. */
    long receivers(SubscriptionKind kind, Bytes channel) {
        return subscribers(kind, channel) + (kind == SubscriptionKind.CHANNEL ? matchingSubscribers(channel) : 0);
    }

    private long matchingSubscribers(Bytes channel) {
        PatternSearch search = new PatternSearch(db, roster.rows(), channel);
        for (Roster.Enrolled each : roster.live()) {
            if (each.patterns() > 0) {
                search.addSubscribersOf(each.id());
            }
        }
        return search.finish();
    }

    /** The names of one kind that have subscribers and pass a filter, sorted. */
    Set<Bytes> names(SubscriptionKind kind, Predicate<Bytes> filter) {
        Set<Bytes> names = new TreeSet<>();
        long[] bytes = {0};
        for (Roster.Enrolled each : roster.live()) {
            roster.rows().scan(Scan.prefix(Roster.rowKey(each.id(), kind.letter(), Bytes.EMPTY)), (key, value) -> {
                Bytes name = key.slice(Roster.PREFIX_BYTES, key.size());
                if (filter.test(name) && names.add(name)) {
                    bytes[0] += name.size();
                    db.budget().checkMemory(names.size(), bytes[0]);
                }
                return true;
            });
        }
        return names;
    }
}
