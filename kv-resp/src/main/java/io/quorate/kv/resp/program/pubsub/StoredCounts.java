package io.quorate.kv.resp.program.pubsub;

import io.quorate.api.Bytes;
import io.quorate.kv.program.Scan;
import io.quorate.kv.program.Work;
import io.quorate.kv.resp.program.data.Database;
import io.quorate.kv.resp.program.roster.Roster;
import java.nio.ByteBuffer;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiPredicate;
import java.util.function.Predicate;

/**
 * The numbers of subscribers in the cluster. Each enrolment of the {@link Roster} has a row for
 * each name with subscribers: its letter is that of the {@link SubscriptionKind}, and its value the
 * number in 8 bytes.
 */
final class StoredCounts {

    /**
     * A message is compared with no further patterns after this much work, so that no subscriber
     * can make PUBLISH fail.
     */
    private static final long PATTERN_STEPS_MAX = 1 << 26;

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
                    .put(key, Bytes.wrap(ByteBuffer.allocate(Long.BYTES).putLong(count).array()));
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
        return subscribers(kind, channel)
                + (kind == SubscriptionKind.CHANNEL ? matchingSubscribers(channel) : 0);
    }

    private long matchingSubscribers(Bytes channel) {
        Work work = db.all().context().work();
        long stepsMax = work.steps() + PATTERN_STEPS_MAX;
        ChannelPattern matcher = new ChannelPattern();
        long[] count = {0};
        forEach(
                SubscriptionKind.PATTERN,
                (pattern, value) -> {
                    if (matcher.attempt(pattern, channel) == ChannelPattern.Outcome.MATCH) {
                        count[0] += value.getLong(0);
                    }
                    return work.steps() + matcher.steps() < stepsMax;
                });
        db.budget().spend(matcher.steps());
        return count[0];
    }

    /** The names of one kind that have subscribers and pass a filter, sorted. */
    Set<Bytes> names(SubscriptionKind kind, Predicate<Bytes> filter) {
        Set<Bytes> names = new TreeSet<>();
        forEach(
                kind,
                (name, value) -> {
                    if (filter.test(name)) {
                        names.add(name);
                    }
                    return true;
                });
        return names;
    }

    /** Visits the rows of each enrolment, until the visitor returns false for one of them. */
    private void forEach(SubscriptionKind kind, BiPredicate<Bytes, Bytes> visitor) {
        for (Roster.Enrolled each : roster.live()) {
            if (kind != SubscriptionKind.PATTERN || each.patterns() > 0) {
                roster.rows()
                        .scan(
                                Scan.prefix(Roster.rowKey(each.id(), kind.letter(), Bytes.EMPTY)),
                                (key, value) ->
                                        visitor.test(
                                                key.slice(Roster.PREFIX_BYTES, key.size()), value));
            }
        }
    }
}
