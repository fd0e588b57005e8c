package io.quorate.micrometer;

import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.Tags;
import io.quorate.api.FailedCommands;
import io.quorate.api.GroupAdmin;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ForkJoinPool;
import java.util.function.Supplier;

/**
 * The meters of the commands that a group has rejected because they failed at all members. The gauge of the last
 * position has the exception's class as a tag. A read of the counter replaces that gauge once its tags are outdated, so
 * there is at most one.
 */
final class FailedCommandMeters {

    /** @param origin the tags that tell the group of the last rejection from other groups */
    record Rejections(long count, Optional<FailedCommands.Failure> last, Tags origin) {
        static final Rejections NONE = new Rejections(0, Optional.empty(), Tags.empty());

        /** The tags of the gauge that should exist; none before the first rejection. */
        Set<Tags> series() {
            return last.map(failure -> Set.of(origin.and("exception", failure.type())))
                    .orElse(Set.of());
        }
    }

    private final MeterFactory meters;
    private final Supplier<Rejections> rejections;
    private final KeyedMeters<Tags> positions;
    private final List<Meter> fixed = new ArrayList<>();
    private volatile Set<Tags> bound = Set.of();

    FailedCommandMeters(MeterFactory meters, Supplier<Rejections> rejections) {
        this.meters = meters;
        this.rejections = rejections;
        this.positions = new KeyedMeters<>(meters.registry(), this::bindPosition);
        fixed.add(meters.counter(
                "failed.commands.rejected",
                "Commands and timers that were rejected after the members had compared their failures.",
                this::count));
    }

    /** The meters of a single replica, which include the position at which it waits. */
    static FailedCommandMeters ofReplica(MeterFactory meters, GroupAdmin admin) {
        FailedCommandMeters all = new FailedCommandMeters(meters, () -> {
            FailedCommands failed = admin.failedCommands();
            return new Rejections(failed.rejected(), failed.lastRejected(), Tags.empty());
        });
        all.fixed.add(meters.gauge(
                "failed.commands.waiting.position",
                "The position of the failed command at which the replica waits; 0 if none.",
                () -> position(admin.failedCommands().pending())));
        return all;
    }

    private static long position(Optional<FailedCommands.Failure> failure) {
        return failure.map(FailedCommands.Failure::position).orElse(0L);
    }

    private double count() {
        Rejections now = rejections.get();
        if (!now.series().equals(bound)) {
            // A registry may hold locks of its own while it reads a meter.
            ForkJoinPool.commonPool().execute(this::follow);
        }
        return (double) now.count();
    }

    private synchronized void follow() {
        bound = rejections.get().series();
        positions.follow(bound);
    }

    private List<Meter> bindPosition(Tags tags) {
        return List.of(meters.tagged(tags)
                .gauge(
                        "failed.commands.rejected.position",
                        "The position of the last failed command that was rejected.",
                        () -> {
                            Rejections now = rejections.get();
                            // An outdated gauge must not blame its exception for a later
                            // position.
                            return now.series().contains(tags) ? (double) position(now.last()) : Double.NaN;
                        }));
    }

    void close() {
        fixed.forEach(meters.registry()::remove);
        positions.close();
    }
}
