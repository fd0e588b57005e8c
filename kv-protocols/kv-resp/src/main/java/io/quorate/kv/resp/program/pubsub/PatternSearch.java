package io.quorate.kv.resp.program.pubsub;

import io.quorate.api.Bytes;
import io.quorate.kv.program.PlainTable;
import io.quorate.kv.program.Scan;
import io.quorate.kv.resp.program.data.Database;
import io.quorate.kv.resp.program.roster.Roster;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Counts the subscribers of the stored patterns that match one channel. The patterns are sorted, so it skips those that
 * differ from the channel before their first special character.
 */
final class PatternSearch {

    /** A message is compared with no further patterns after this much work. */
    private static final long STEPS_MAX = 1 << 26;

    /** Beginning a scan costs about as much as passing over this many rows. */
    private static final int ROWS_OF_SEEK = 16;

    private static final String SPECIAL = "*?[\\";
    private static final int NO_BYTE = 256;

    private final Database db;
    private final PlainTable rows;
    private final Bytes channel;
    private final ChannelPattern matcher = new ChannelPattern();
    private final long lastStep;
    private long subscribers;
    private int passedOver;

    /** The pattern at which the next scan begins; null if no further one can match. */
    private @Nullable Bytes next;

    PatternSearch(Database db, PlainTable rows, Bytes channel) {
        this.db = db;
        this.rows = rows;
        this.channel = channel;
        this.lastStep = db.all().context().work().steps() + STEPS_MAX;
    }

    void addSubscribersOf(long enrolment) {
        Bytes prefix = Roster.rowKey(enrolment, SubscriptionKind.PATTERN.letter(), Bytes.EMPTY);
        for (Bytes from = Bytes.EMPTY; from != null && hasStepsLeft(); from = next) {
            next = null;
            passedOver = 0;
            rows.scan(
                    new Scan(prefix.concat(from), Scan.prefix(prefix).end(), false),
                    (key, count) -> visit(key.slice(prefix.size(), key.size()), count.getLong(0)));
        }
    }

    /** Charges for the matches, and returns the number of subscribers. */
    long finish() {
        db.budget().spend(matcher.steps());
        return subscribers;
    }

    private boolean hasStepsLeft() {
        return db.all().context().work().steps() + matcher.steps() < lastStep;
    }

    private boolean visit(Bytes pattern, long count) {
        int difference = firstDifference(pattern);
        if (difference < 0) {
            subscribers += matcher.attempt(pattern, channel) == ChannelPattern.Outcome.MATCH ? count : 0;
        } else if (++passedOver == ROWS_OF_SEEK) {
            next = candidateAfter(pattern, difference);
            return false;
        }
        return hasStepsLeft();
    }

    /** Where the literal start of a pattern differs from the channel; -1 if it does not. */
    private int firstDifference(Bytes pattern) {
        for (int at = 0; at < pattern.size() && SPECIAL.indexOf(letter(pattern, at)) < 0; at++) {
            if (letter(pattern, at) != letter(channel, at)) {
                return at;
            }
        }
        return -1;
    }

    /** The first pattern after this one that could match; null if there is none. */
    private @Nullable Bytes candidateAfter(Bytes pattern, int difference) {
        for (int at = difference; at >= 0; at--) {
            int passed = letter(pattern, at);
            int lowest = IntStream.concat(SPECIAL.chars(), IntStream.of(letter(channel, at)))
                    .filter(letter -> letter > passed)
                    .min()
                    .orElse(NO_BYTE);
            if (lowest != NO_BYTE) {
                return channel.slice(0, at).concat(Bytes.wrap(new byte[] {(byte) lowest}));
            }
        }
        return null;
    }

    private static int letter(Bytes text, int at) {
        return at < text.size() ? Byte.toUnsignedInt(text.get(at)) : NO_BYTE;
    }
}
