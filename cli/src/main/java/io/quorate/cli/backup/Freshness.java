package io.quorate.cli.backup;

import io.quorate.backup.archive.Heartbeat;
import io.quorate.backup.restore.Coverage;
import io.quorate.cli.command.Amount;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.Optional;

/**
 * Up to when an archive is known to have every write of its group.
 *
 * @param position the last one that can be restored
 * @param isBehind whether a heartbeat shows later writes
 */
record Freshness(long position, Instant until, boolean isBehind) {

    /** Only a heartbeat tells an idle group from one that does not reach the store. */
    static Freshness of(Coverage coverage, Optional<Heartbeat> heartbeat) {
        Coverage.Range last = coverage.ranges().stream()
                .max(Comparator.comparingLong(Coverage.Range::lastPosition))
                .orElse(new Coverage.Range(0, 0, 0, 0));
        boolean isBehind =
                heartbeat.filter(each -> each.position() > last.lastPosition()).isPresent();
        long idleMillis = isBehind ? 0 : heartbeat.map(Heartbeat::timeMillis).orElse(0L);
        return new Freshness(
                last.lastPosition(), Instant.ofEpochMilli(Math.max(last.lastMillis(), idleMillis)), isBehind);
    }

    /** Why the archive is stale, unless it is not. */
    Optional<String> staleness(Instant now, Duration ageMax) {
        Duration age = Duration.between(until, now);
        if (age.compareTo(ageMax) <= 0) {
            return Optional.empty();
        }
        return Optional.of("the backups end at %s, %s; %s"
                .formatted(
                        until,
                        Amount.ago(age),
                        isBehind
                                ? "later writes are not in the store"
                                : "the store has no later sign of the nodes, which are stopped or cannot write to it"));
    }
}
