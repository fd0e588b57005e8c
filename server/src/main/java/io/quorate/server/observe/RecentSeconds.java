package io.quorate.server.observe;

import com.google.common.collect.EvictingQueue;
import io.quorate.kv.v1.MemberStatus;
import io.quorate.kv.v1.PastLag;
import io.quorate.kv.v1.PastSecond;
import io.quorate.kv.v1.StatusReply;
import java.util.List;
import java.util.Queue;

/** One sample for each second of a node's last minutes, for plots. Thread-safe. */
final class RecentSeconds {

    static final int SECONDS_MAX = 600;

    private final Queue<PastSecond> seconds = EvictingQueue.create(SECONDS_MAX);

    /** Adds the sample of the second that ends now. */
    synchronized void add(PastSecond.Builder second) {

        // Take the timestamp under the lock. Otherwise a reader could advance its cursor past the
        // timestamp before the sample is added, and would never see the sample.
        seconds.add(second.setAtMillis(System.currentTimeMillis()).build());
    }

    /** The samples of the seconds that ended after the Unix time {@code millis}, oldest first. */
    synchronized List<PastSecond> after(long millis) {
        return seconds.stream().filter(second -> second.getAtMillis() > millis).toList();
    }

    /**
     * Builds the sample of one second.
     *
     * @param nanos the actual length of that second
     * @param writes the writes that ended in it
     * @param reads the reads that ended in it
     * @param status the status at its end
     */
    static PastSecond.Builder second(
            long nanos, CallMeter.Interval writes, CallMeter.Interval reads, StatusReply status) {
        PastSecond.Builder second =
                PastSecond.newBuilder()
                        .setWrites(perSecond(writes.done(), nanos))
                        .setReads(perSecond(reads.done(), nanos))
                        .setFailures(perSecond(writes.failed() + reads.failed(), nanos))
                        .setWriteP50Micros(writes.p50Micros())
                        .setWriteP99Micros(writes.p99Micros())
                        .setReadP50Micros(reads.p50Micros())
                        .setReadP99Micros(reads.p99Micros())
                        .setDecided(status.getDecided())
                        .setApplied(status.getApplied())
                        .setLeader(status.getLeader())
                        .setEpoch(status.getEpoch());
        if (status.getLeading()) {
            status.getMembersList().stream()
                    .filter(MemberStatus::hasSinceContactMillis)
                    .filter(MemberStatus::hasMatched)
                    .forEach(member -> second.addLags(lag(status, member)));
        }
        return second;
    }

    private static long perSecond(long count, long nanos) {
        return Math.round(count * 1e9 / Math.max(1, nanos));
    }

    private static PastLag lag(StatusReply leader, MemberStatus member) {
        return PastLag.newBuilder()
                .setNode(member.getNode())
                .setPositions(Math.max(0, leader.getDecided() - member.getMatched()))
                .build();
    }
}
